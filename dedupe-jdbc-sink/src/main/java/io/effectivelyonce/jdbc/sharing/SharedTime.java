package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows {@code now()} into variables and columns. Events that are written together get the same time. That is harmless while it is only
 * stored, but not once two such times are compared: by a condition, by sorting, or by a unique key.
 */
final class SharedTime {

    private static final Set<String> CLOCKS = Set.of(
            "now",
            "current_timestamp",
            "localtimestamp",
            "localtime",
            "current_time",
            "transaction_timestamp",
            "statement_timestamp",
            "utc_timestamp",
            "utc_time",
            "curtime");

    /** Next to these, a difference of microseconds doesn't matter. */
    private static final Set<String> COARSE = Set.of("date", "date_trunc", "date_bin", "time_bucket", "date_format");

    private static final Set<String> SORTING = Set.of("by", "distinct", "max", "min");

    private final Reach reach;

    private final Shift shift;

    private final List<Scope> scopes = new ArrayList<>();

    /** The columns that get the time, by table. */
    private final Map<String, Set<String>> columns = new HashMap<>();

    /** The functions that return it. */
    private final Set<String> functions = new HashSet<>();

    /** The time plus an interval is far from the time itself, but may equal such a sum of another event. Each kind is followed by itself. */
    private enum Shift {
        NONE,
        LATER,
        EARLIER;

        static Shift in(List<String> words) {
            if (!words.contains("interval")) {
                return NONE;
            }
            return words.stream().anyMatch(word -> word.matches("-|date_sub|subdate")) ? EARLIER : LATER;
        }
    }

    /** A text, with the names that hold the time in it. */
    private record Scope(SqlText text, List<Clause> clauses, List<Insert> inserts, Set<String> names) {}

    private SharedTime(Reach reach, Shift shift) {
        this.reach = reach;
        this.shift = shift;
        reach.tables().forEach(table -> columns.put(table.name(), new HashSet<>()));
        reach.texts().stream()
                .filter(text -> text.kind() != SqlText.Kind.DEFAULT)
                .forEach(text -> scopes.add(
                        new Scope(text, Clause.in(text.words()), Insert.in(text, reach.tables()), new HashSet<>())));
    }

    /** Where two such times meet; empty if they don't. */
    static Optional<String> compared(Reach reach) {
        return Stream.of(Shift.values())
                .flatMap(shift -> compared(new SharedTime(reach, shift)).stream())
                .findFirst();
    }

    private static Optional<String> compared(SharedTime time) {
        boolean more = true;
        while (more) {
            more = false;
            for (Scope scope : time.scopes) {
                more |= time.follow(scope);
            }
        }
        return time.scopes.stream()
                .flatMap(scope -> time.comparison(scope).stream())
                .findFirst();
    }

    /** Returns whether the time was found in a new place. */
    private boolean follow(Scope scope) {
        SqlText text = scope.text();
        List<ReachedTable> tables = reach.tables().stream()
                .filter(table ->
                        table.name().equals(text.owner()) || text.words().contains(table.name()))
                .toList();
        boolean more = false;
        for (ReachedTable table : tables) {
            more |= scope.names().addAll(columns.get(table.name()));
        }
        for (String name : assigned(scope)) {
            more |= scope.names().add(name);
            for (ReachedTable table : tables) {
                more |= store(table, name);
            }
        }
        for (Scope callee : scopes) {
            more |= callee.text().kind() == SqlText.Kind.FUNCTION
                    && callee.names().addAll(passed(scope, callee.text()));
        }
        for (Insert insert : scope.inserts()) {
            for (ReachedTable.Column column : insert.table().columns()) {
                boolean time = insert.values().containsKey(column.name())
                        ? isTime(insert.values().get(column.name()), scope.names())
                        : column.filled()
                                .filter(sql -> isTime(
                                        sql.words(), columns.get(insert.table().name())))
                                .isPresent();
                more |= time && store(insert.table(), column.name());
            }
        }
        boolean returns = text.kind() == SqlText.Kind.FUNCTION
                && scope.clauses().stream()
                        .anyMatch(each -> each.opener().matches(text.has("begin") ? "return" : "return|select")
                                && isTime(each.words(), scope.names()));
        return (returns && functions.add(text.owner())) || more;
    }

    private List<String> assigned(Scope scope) {
        List<String> names = new ArrayList<>();
        String selectedBy = "";
        for (Clause clause : scope.clauses()) {
            int sign = clause.assignment();
            if (sign > 0 && isTime(clause.words(sign + 1, clause.parts().size()), scope.names())) {
                names.addAll(clause.targets());
            } else if (clause.opener().equals("into") && !selectedBy.isEmpty()) {
                clause.words().stream().filter(SqlText::isName).forEach(names::add);
            }
            if (clause.opener().matches("select|returning") && isTime(clause.words(), scope.names())) {
                selectedBy = clause.opener();
            } else if (!clause.opener().matches("into|" + selectedBy)) {
                selectedBy = "";
            }
        }
        return names;
    }

    /** The parameters of a function that a caller gives the time. */
    private List<String> passed(Scope caller, SqlText function) {
        List<String> parameters = new ArrayList<>();
        SqlText text = caller.text();
        for (int call = 0; call < text.words().size(); call++) {
            List<List<String>> arguments = text.word(call).equals(function.owner())
                            && text.word(call + 1).equals("(")
                    ? text.items(call + 2)
                    : List.of();
            for (int i = 0; i < arguments.size(); i++) {
                List<String> argument = arguments.get(i);
                if (isTime(argument, caller.names())) {
                    parameters.add(argument.contains("=>") ? argument.get(0) : "$" + (i + 1));
                    function.items(1).stream()
                            .skip(i)
                            .limit(argument.contains("=>") ? 0 : 1)
                            .forEach(parameters::addAll);
                }
            }
        }
        return parameters;
    }

    private boolean store(ReachedTable table, String name) {
        return table.columns().stream().anyMatch(column -> column.name().equals(name) && !column.coarse())
                && columns.get(table.name()).add(name);
    }

    private boolean isTime(List<String> words, Set<String> names) {
        Shift own = Shift.in(words);
        return IntStream.range(0, words.size()).noneMatch(i -> isCoarse(words, i))
                && IntStream.range(0, words.size())
                        .anyMatch(i ->
                                isClock(words, i) ? own == shift : own == Shift.NONE && holdsTime(words, i, names));
    }

    /** A call or a cast, since a column may have such a name too. */
    private static boolean isCoarse(List<String> words, int i) {
        return COARSE.contains(words.get(i))
                && ((i > 0 && words.get(i - 1).matches("::|as"))
                        || (i + 1 < words.size() && words.get(i + 1).equals("(")));
    }

    /** On MySQL, a time without a precision has whole seconds, which single events share too. */
    private boolean isClock(List<String> words, int i) {
        List<String> next = words.subList(i + 1, Math.min(words.size(), i + 3));
        return CLOCKS.contains(words.get(i))
                && (reach.syntax() == IdentifierSyntax.POSTGRES
                        || String.join("", next).matches("\\([1-6]"));
    }

    private boolean holdsTime(List<String> words, int i, Set<String> names) {
        String next = String.join(" ", words.subList(i + 1, Math.min(words.size(), i + 4)));
        return functions.contains(words.get(i)) || (names.contains(words.get(i)) && !next.matches("is (not )?null.*"));
    }

    private Optional<String> comparison(Scope scope) {
        String place = scope.text().place();
        for (Insert insert : scope.inserts()) {
            for (String column : columns.get(insert.table().name())) {
                if (insert.conflictKeys().stream().anyMatch(key -> key.contains(column))) {
                    return Optional.of(place + " has a time from now() in a unique key, as "
                            + insert.table().name() + "." + column);
                }
            }
        }
        for (Clause clause : scope.clauses()) {
            if (compares(clause, scope.names())) {
                return Optional.of(place + " compares or sorts times from now()");
            }
        }
        return Optional.empty();
    }

    private boolean compares(Clause clause, Set<String> names) {
        List<String> words = clause.words();
        if (SORTING.contains(clause.opener())) {
            return isTime(words, names);
        }
        int sign = clause.comparison();
        // a trigger for updated_at asks in this way whether the statement has set the column itself
        boolean asksIfSet = words.containsAll(List.of("new", "old"))
                && !words.contains("<")
                && !words.contains(">")
                && !words.contains("<=")
                && !words.contains(">=");
        return sign > 0
                && !asksIfSet
                && isTime(clause.words(clause.assignment() + 1, sign), names)
                && isTime(clause.words(sign + 1, clause.parts().size()), names);
    }
}
