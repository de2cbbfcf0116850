package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A piece of SQL that runs for an event.
 *
 * @param place where it stands, for messages
 * @param owner the table of a trigger or the name of a function, in lower case; otherwise empty
 * @param spelt its names and signs, the names as the catalog spells them
 * @param words the same in lower case
 */
public record SqlText(Kind kind, String place, String owner, List<String> spelt, List<String> words) {

    /** What the SQL belongs to. */
    public enum Kind {
        STATEMENT,
        /** Its text begins with the names of its parameters, in parentheses. */
        FUNCTION,
        /** A trigger, rule, policy, check or view. */
        TABLE,
        /** The default of a column, which runs only if an insert leaves the column out. */
        DEFAULT
    }

    private static final Set<String> BEFORE_TABLE =
            Set.of("into", "from", "only", "table", "ignore", "low_priority", "high_priority", "delayed", "quick");

    /** Where EXECUTE or PREPARE occurs, string literals count as SQL. */
    public static SqlText of(Kind kind, String place, String owner, String sql, IdentifierSyntax syntax) {
        List<String> spelt = Words.of(sql, syntax, false);
        if (kind != Kind.STATEMENT && lower(spelt).contains("execute")) {
            spelt = Words.of(sql, syntax, true);
        }
        return new SqlText(kind, place, owner.toLowerCase(Locale.ROOT), spelt, lower(spelt));
    }

    static List<String> lower(List<String> words) {
        return words.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
    }

    /** The index at which these words, which are separated by spaces, first follow each other; -1 if they never do. */
    int find(String phrase) {
        return Collections.indexOfSubList(words, Arrays.asList(phrase.split(" ")));
    }

    public boolean has(String phrase) {
        return find(phrase) >= 0;
    }

    /** Empty outside of the text. */
    String word(int index) {
        return index >= 0 && index < words.size() ? words.get(index) : "";
    }

    /** The names that may be functions or procedures. */
    public Set<String> calls() {
        Set<String> calls = new LinkedHashSet<>();
        for (int i = 0; i < words.size(); i++) {
            boolean called = word(i - 1).equals("call")
                    || (word(i - 1).equals(".") && word(i - 3).equals("call"));
            if (isName(words.get(i)) && (called || word(i + 1).equals("("))) {
                calls.add(spelt.get(i));
            }
        }
        return calls;
    }

    /** The names that may be tables which it writes, each with its schema if it has one. */
    public Set<List<String>> written() {
        Set<List<String>> tables = new LinkedHashSet<>();
        for (int i = 0; i < words.size(); i++) {
            if (Set.of("insert", "replace", "update", "delete", "merge", "truncate")
                    .contains(words.get(i))) {
                int name = tableAfter(i);
                if (isName(word(name))) {
                    tables.add(
                            word(name - 1).equals(".")
                                    ? List.of(spelt.get(name - 2), spelt.get(name))
                                    : List.of(spelt.get(name)));
                }
            }
        }
        return tables;
    }

    /** The index of the last part of the name that follows a verb. */
    int tableAfter(int verb) {
        int at = verb + 1;
        while (BEFORE_TABLE.contains(word(at))) {
            at++;
        }
        while (word(at + 1).equals(".")) {
            at += 2;
        }
        return at;
    }

    /** The items of a list that begins at this index and ends with its parenthesis, its command or its FROM. */
    List<List<String>> items(int first) {
        List<List<String>> items = new ArrayList<>();
        int from = Math.min(first, words.size());
        int at = from;
        while (at < words.size()
                && !Set.of(")", ";", "from", "where", "on", "returning").contains(words.get(at))) {
            if (words.get(at).equals(",")) {
                items.add(words.subList(from, at));
                from = at + 1;
            }
            at = words.get(at).equals("(") ? Clause.after(words, at, "(", ")") : at + 1;
        }
        items.add(words.subList(from, Math.min(at, words.size())));
        return items;
    }

    static boolean isName(String word) {
        return !word.isEmpty() && (Character.isLetterOrDigit(word.charAt(0)) || word.charAt(0) == '_');
    }
}
