package io.effectivelyonce.jdbc.sharing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An INSERT in some SQL.
 *
 * @param values the expression of each column that is known to get one
 * @param conflictKeys the unique keys on which it meets an existing row without failing
 */
record Insert(ReachedTable table, Map<String, List<String>> values, Set<Set<String>> conflictKeys) {

    /** The inserts into these tables. */
    static List<Insert> in(SqlText text, List<ReachedTable> tables) {
        List<Insert> inserts = new ArrayList<>();
        String merged = "";
        for (int i = 0; i < text.words().size(); i++) {
            if (text.word(i).equals("merge")) {
                merged = text.word(text.tableAfter(i));
            } else if (Set.of("insert", "replace").contains(text.word(i))) {
                boolean merges =
                        text.word(i - 1).equals("then") && Set.of("(", "values").contains(text.word(i + 1));
                int last = merges ? i : text.tableAfter(i);
                for (ReachedTable table : tables) {
                    if (table.name().equals(merges ? merged : text.word(last))) {
                        inserts.add(new Insert(table, values(text, last + 1, table), conflictKeys(text, i, table)));
                    }
                }
            }
        }
        return inserts;
    }

    private static Map<String, List<String>> values(SqlText text, int afterName, ReachedTable table) {
        int at = afterName + (text.word(afterName).equals("as") ? 2 : 0);
        List<String> columns =
                table.columns().stream().map(ReachedTable.Column::name).toList();
        if (text.word(at).equals("(") && !text.word(at + 1).equals("select")) {
            columns = text.items(at + 1).stream()
                    .map(item -> String.join("", item))
                    .toList();
            at = Clause.after(text.words(), at, "(", ")");
        }
        while (!Set.of("values", "value", "select", ";", "").contains(text.word(at))
                || text.word(at - 1).matches("system|user")) {
            at++;
        }
        if (text.word(at).length() <= 1 || text.word(at - 1).equals("default")) {
            return Map.of();
        }
        List<List<String>> items = text.items(at + (text.word(at).equals("select") ? 1 : 2));
        Map<String, List<String>> values = new HashMap<>();
        int shift = 0;
        for (int i = 0; i < items.size() && i + shift < columns.size(); i++) {
            List<String> item = items.get(i);
            if (!item.isEmpty() && item.get(item.size() - 1).equals("*")) {
                // what follows all columns of a row fills the last ones
                shift = Math.max(0, columns.size() - items.size());
            } else if (!item.equals(List.of("default"))) {
                values.put(columns.get(i + shift), item);
            }
        }
        return values;
    }

    /** Any other conflict fails, and the batch is then divided until it succeeds. */
    private static Set<Set<String>> conflictKeys(SqlText text, int verb, ReachedTable table) {
        boolean tolerates = text.word(verb).equals("replace")
                || text.word(verb + 1).equals("ignore")
                || text.has("exception when")
                || text.has("handler for");
        for (int i = verb; !tolerates && !text.word(i).matches(";?"); i++) {
            if (text.word(i).equals("conflict") && text.word(i + 1).equals("(")) {
                return Set.of(text.items(i + 2).stream().flatMap(List::stream).collect(Collectors.toSet()));
            }
            tolerates = text.word(i - 1).equals("on") && text.word(i).matches("conflict|duplicate");
        }
        return tolerates ? table.keys() : Set.of();
    }
}
