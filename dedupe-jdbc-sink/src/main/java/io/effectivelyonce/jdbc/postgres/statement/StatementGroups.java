package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.statement.StatementRun;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reorders the executions of a batch so that executions of the same statement are consecutive and can be combined. An
 * execution overtakes another only if neither affects the other. Statements whose {@link StatementFootprint}s overlap
 * form a group that keeps the order of events, and the groups run one after the other.
 */
final class StatementGroups {
    /** Lists the statements in the order of the configuration. */
    private final List<StatementExecutor> statements;

    private final String advice;
    private final List<Dependency> dependencies = new ArrayList<>();

    /** The foreign keys that tie two statements together only in a batch where a child row precedes its parent. */
    private final List<ForeignKeyDependency> references = new ArrayList<>();

    /** The groups of a batch that uses every statement. */
    private final int[] allGroups;

    /** Names two statements whose executions must keep their order. */
    private record Dependency(StatementExecutor one, StatementExecutor other, String reason) {}

    /** @param advice ends a sentence about statements that alternate in a batch */
    StatementGroups(List<StatementExecutor> statements, String advice) {
        this.statements = statements;
        this.advice = advice;
        for (StatementExecutor later : statements) {
            for (StatementExecutor earlier : statements.subList(0, later.position())) {
                relate(earlier, later).ifPresent(reason -> dependencies.add(new Dependency(earlier, later, reason)));
            }
        }
        this.allGroups = groups(each -> true, List.of());
    }

    /**
     * Records the foreign keys between two statements, and returns why their executions must keep their order in every
     * batch, if they must.
     */
    private Optional<String> relate(StatementExecutor earlier, StatementExecutor later) {
        for (StatementExecutor each : List.of(earlier, later)) {
            if (each.plan().footprint().isEmpty() || footprint(each).triggerAppends()) {
                return Optional.of(each
                        + (each.plan().footprint().isEmpty() ? " may read or change any table" : " fires a trigger"));
            }
        }
        StatementFootprint first = footprint(earlier);
        StatementFootprint second = footprint(later);
        // A foreign key always ties the statements if the child's statement is the earlier one, or if its parent can't
        // be told from the
        // arguments.
        boolean connected = !first.referencesTo(second).isEmpty();
        for (TargetTable.ForeignKey key : second.referencesTo(first)) {
            Optional<ForeignKeyDependency> reference = ForeignKeyDependency.of(earlier, later, key);
            reference.ifPresent(references::add);
            connected |= reference.isEmpty();
        }
        return connected
                ? Optional.of("a foreign key connects their tables")
                : first.sharedWith(second).map(shared -> "both use " + shared);
    }

    private static StatementFootprint footprint(StatementExecutor statement) {
        return statement.plan().footprint().orElseThrow();
    }

    /** Returns the groups of executions, in the order in which they are sent. */
    List<List<StatementRun>> of(List<StatementRun> inEventOrder) {
        BitSet used = new BitSet();
        inEventOrder.forEach(run -> used.set(run.statement().position()));
        if (used.cardinality() == 1) {
            return List.of(inEventOrder);
        }
        int[] groups = groups(statement -> used.get(statement.position()), inEventOrder);
        Map<Integer, List<StatementRun>> runs = inEventOrder.stream()
                .collect(Collectors.groupingBy(
                        run -> groups[run.statement().position()], TreeMap::new, Collectors.toList()));
        List<List<StatementRun>> arranged = new ArrayList<>();
        runs.forEach((group, members) -> arranged.add(sharesKey(groups, group) ? inRounds(members) : members));
        return arranged;
    }

    /**
     * Returns the group of each statement, by position. A group is identified by the lowest position of its statements.
     *
     * @param used tests whether the batch has executions of a statement
     */
    private int[] groups(Predicate<StatementExecutor> used, List<StatementRun> runs) {
        int[] groups = IntStream.range(0, statements.size()).toArray();
        dependencies.stream()
                .filter(each -> used.test(each.one()) && used.test(each.other()))
                .forEach(each -> join(groups, each.one(), each.other()));
        List<ForeignKeyDependency> active = references.stream()
                .filter(each -> used.test(each.parent()) && used.test(each.child()))
                .toList();
        active.stream()
                .filter(each -> !each.parentsComeFirst(runs))
                .forEach(each -> join(groups, each.parent(), each.child()));
        // Joining two groups may move the children of another foreign key before their parents, so the check is
        // repeated.
        boolean joined = true;
        while (joined) {
            joined = false;
            for (ForeignKeyDependency each : active) {
                if (groups[each.child().position()] < groups[each.parent().position()]) {
                    join(groups, each.parent(), each.child());
                    joined = true;
                }
            }
        }
        return groups;
    }

    private static void join(int[] groups, StatementExecutor one, StatementExecutor other) {
        int kept = Math.min(groups[one.position()], groups[other.position()]);
        int dissolved = Math.max(groups[one.position()], groups[other.position()]);
        if (kept != dissolved) {
            Arrays.setAll(groups, i -> groups[i] == dissolved ? kept : groups[i]);
        }
    }

    /**
     * Returns whether a group has several statements that all change independent rows of one table, and identify those
     * rows by the same columns.
     */
    private boolean sharesKey(int[] groups, int group) {
        List<StatementExecutor> members = statements.stream()
                .filter(each -> groups[each.position()] == group)
                .toList();
        if (members.size() <= 1 || !members.stream().allMatch(StatementGroups::changesIndependentRows)) {
            return false;
        }
        long distinctKeys = members.stream()
                .map(each -> Map.entry(footprint(each).table().root(), key(each).columns()))
                .distinct()
                .count();
        return distinctKeys == 1;
    }

    private static boolean changesIndependentRows(StatementExecutor statement) {
        return statement.plan().independentKey().filter(RowKey::separatesRows).isPresent()
                && !footprint(statement).showsOrder();
    }

    private static RowKey key(StatementExecutor statement) {
        return statement.plan().independentKey().orElseThrow();
    }

    /**
     * Arranges the executions in rounds, in which each statement has one turn. Each execution gets the earliest turn of
     * its statement that keeps the order of the changes to its row. Turns are counted across rounds, so with three
     * statements, the one at position 1 has the turns 1, 4, 7 and so on.
     */
    private List<StatementRun> inRounds(List<StatementRun> runs) {
        Map<String, Integer> lastTurnByKey = new HashMap<>();
        Map<Integer, List<StatementRun>> turns = new TreeMap<>();
        for (StatementRun run : runs) {
            StatementExecutor statement = statements.get(run.statement().position());
            Optional<String> key = statement.canonicalKey(key(statement), run);
            if (key.isEmpty()) {
                return runs;
            }
            int turn = lastTurnByKey.merge(
                    key.get(),
                    statement.position(),
                    (last, position) -> last + Math.floorMod(position - last, statements.size()));
            turns.computeIfAbsent(turn, first -> new ArrayList<>()).add(run);
        }
        return turns.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Returns a sentence that says why the executions of a statement can't be made consecutive, or empty if they can.
     */
    Optional<String> whyNotConsecutive(StatementExecutor statement) {
        if (sharesKey(allGroups, allGroups[statement.position()])) {
            return statement.plan().sums().map(sums -> "A sum ends where another statement changes its row" + advice);
        }
        Stream<Dependency> joined = references.stream()
                .filter(each -> allGroups[each.parent().position()]
                        == allGroups[each.child().position()])
                .map(each -> new Dependency(each.parent(), each.child(), "a foreign key connects their tables"));
        return Stream.concat(dependencies.stream(), joined)
                .filter(each -> each.one() == statement || each.other() == statement)
                .findFirst()
                .map(each -> "In a batch with " + (each.one() == statement ? each.other() : each.one())
                        + " it runs event by event, which is slow, because " + each.reason()
                        + adviceOn(each));
    }

    /** A statement whose tables are unknown, as a running balance's are, would be slower or wrong in another order. */
    private String adviceOn(Dependency dependency) {
        boolean areTablesKnown = Stream.of(dependency.one(), dependency.other())
                .allMatch(each -> each.plan().footprint().isPresent());
        return areTablesKnown ? advice : ".";
    }
}
