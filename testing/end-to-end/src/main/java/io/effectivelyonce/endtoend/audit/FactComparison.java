package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares the facts that were found with the expected ones. Every expected key must occur once, with its content. */
final class FactComparison {
    private final String where;
    private final ViolationKind missing;
    private final ViolationKind unexpected;

    /** Creates a comparison for a table, index or topic. */
    FactComparison(String where) {
        this(where, ViolationKind.LOST, ViolationKind.WRONG);
    }

    /** Creates a comparison with specific kinds of violations for missing and unexpected keys. */
    FactComparison(String where, ViolationKind missing, ViolationKind unexpected) {
        this.where = where;
        this.missing = missing;
        this.unexpected = unexpected;
    }

    AuditResult compare(List<Fact> expected, List<Fact> found) {
        Map<String, List<String>> due = byKey(expected);
        Map<String, List<String>> there = byKey(found);
        List<Violation> violations = new ArrayList<>();
        due.forEach((key, contents) -> compare(key, contents.get(0), there.getOrDefault(key, List.of()), violations));
        there.forEach((key, contents) -> {
            if (!due.containsKey(key)) {
                contents.forEach(content -> violations.add(new Violation(unexpected, where, key + ": not expected")));
            }
        });
        return new AuditResult(where, expected.size(), found.size(), violations);
    }

    private void compare(String key, String due, List<String> there, List<Violation> violations) {
        if (there.isEmpty()) {
            violations.add(new Violation(missing, where, key));
        }
        for (int surplus = 1; surplus < there.size(); surplus++) {
            violations.add(new Violation(ViolationKind.DOUBLED, where, key));
        }
        there.stream()
                .filter(content -> !content.equals(due))
                .forEach(content -> violations.add(
                        new Violation(ViolationKind.WRONG, where, key + ": must be " + due + ", is " + content)));
    }

    private static Map<String, List<String>> byKey(List<Fact> facts) {
        Map<String, List<String>> contents = new LinkedHashMap<>();
        facts.forEach(fact ->
                contents.computeIfAbsent(fact.key(), key -> new ArrayList<>()).add(fact.content()));
        return contents;
    }
}
