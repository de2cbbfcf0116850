package io.effectivelyonce.jdbc.sharing;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An expression or an assignment: the words between two keywords or commas.
 *
 * @param opener the keyword before it; inside parentheses at first the word before those
 * @param parts its words; what stands in parentheses or in a CASE is one part
 */
record Clause(String opener, List<List<String>> parts) {

    private static final Set<String> OPENERS = Set.of(
            (";,begin,declare,loop,then,else,set,update,select,perform,return,returning,into,from,join,on,where,having,"
                            + "and,or,if,elsif,elseif,when,while,by,distinct,limit,do")
                    .split(","));

    private static final Set<String> BEFORE_ASSIGNMENT =
            Set.of(";", "begin", "declare", "loop", "then", "else", "set", "update");

    private static final Set<String> COMPARISONS =
            Set.of("=", "<", ">", "<=", ">=", "<>", "!=", "@>", "<@", "&&", "between", "in", "overlaps", "distinct");

    /** All clauses, also the nested ones. */
    static List<Clause> in(List<String> words) {
        List<Clause> clauses = new ArrayList<>();
        collect(";", words, clauses);
        return clauses;
    }

    private static void collect(String first, List<String> words, List<Clause> clauses) {
        Clause clause = new Clause(first, new ArrayList<>());
        int at = 0;
        while (at < words.size()) {
            String word = words.get(at);
            String before = at == 0 ? "" : words.get(at - 1);
            int end = at + 1;
            if (word.equals("(") || (word.equals("case") && !before.equals("end"))) {
                end = word.equals("(") ? after(words, at, "(", ")") : after(words, at, "case", "end");
                collect(
                        before.equals("on") && at > 1 ? words.get(at - 2) : before,
                        words.subList(at + 1, Math.max(at + 1, end - 1)),
                        clauses);
            }
            boolean operator = (word.equals("distinct") && Set.of("is", "not").contains(before))
                    || (word.equals("from") && before.equals("distinct"))
                    || (word.equals("if") && !clause.parts.isEmpty() && !before.equals("end"));
            if (word.equals(",") || (OPENERS.contains(word) && !operator)) {
                clauses.add(clause);
                clause = new Clause(word.equals(",") ? clause.opener : word, new ArrayList<>());
            } else {
                clause.parts.add(words.subList(at, end));
            }
            at = end;
        }
        clauses.add(clause);
    }

    /** The index after the word that closes the one at this index; the end if none does. */
    static int after(List<String> words, int opening, String opens, String closes) {
        int depth = 0;
        for (int i = opening; i < words.size(); i++) {
            depth += words.get(i).equals(opens) ? 1 : words.get(i).equals(closes) ? -1 : 0;
            if (depth == 0) {
                return i + 1;
            }
        }
        return words.size();
    }

    List<String> words() {
        return words(0, parts.size());
    }

    List<String> words(int from, int to) {
        return parts.subList(from, to).stream().flatMap(List::stream).toList();
    }

    /** The index of the part that assigns; -1 if there is none. */
    int assignment() {
        if (!BEFORE_ASSIGNMENT.contains(opener)) {
            return -1;
        }
        for (int i = 1; i < parts.size(); i++) {
            if (Set.of("=", ":=", "default").contains(parts.get(i).get(0))) {
                return i;
            }
        }
        return -1;
    }

    /** The columns or variables that it assigns to: the last part of a name with a dot, the first word of a declaration, or a list. */
    List<String> targets() {
        List<String> left = words(0, assignment());
        if (left.get(0).equals("(") || left.get(0).equals("@")) {
            return left.stream().filter(SqlText::isName).toList();
        }
        return List.of(left.size() > 2 && left.get(1).equals(".") ? left.get(2) : left.get(0));
    }

    /** The index of the part that compares; -1 if there is none. */
    int comparison() {
        for (int i = assignment() + 1; i < parts.size(); i++) {
            if (COMPARISONS.contains(parts.get(i).get(0))) {
                return i;
            }
        }
        return -1;
    }
}
