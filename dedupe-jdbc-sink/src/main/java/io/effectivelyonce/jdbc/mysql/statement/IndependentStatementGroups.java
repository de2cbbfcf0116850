package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.StatementRun;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Divides the configured statements into groups that can't affect each other. A batch may then run one group after the
 * other, each in the order of events, so that the executions of a statement become adjacent and can be combined. The
 * groups are valid only if no statement has hidden side effects.
 */
final class IndependentStatementGroups {
    /** This array maps each statement's position to the position of the first statement in its group. */
    private final int[] groups;

    IndependentStatementGroups(List<MySqlStatementFootprint> statements) {
        groups = IntStream.range(0, statements.size()).toArray();
        for (int one = 0; one < groups.length; one++) {
            for (int other = 0; other < groups.length; other++) {
                if (groups[one] != groups[other] && mayAffect(statements.get(one), statements.get(other))) {
                    join(groups[one], groups[other]);
                }
            }
        }
    }

    private void join(int one, int other) {
        Arrays.setAll(groups, i -> groups[i] == Math.max(one, other) ? Math.min(one, other) : groups[i]);
    }

    private static boolean mayAffect(MySqlStatementFootprint one, MySqlStatementFootprint other) {
        if (one.plainTable().isEmpty() || other.plainTable().isEmpty()) {
            return true;
        }
        String table = one.plainTable().get().simpleName();
        Set<String> parents = other.plainTable().get().parents();
        return table.equals(other.plainTable().get().simpleName())
                || parents.contains(table)
                || (mayCascade(one) && (mayCascade(other) || !parents.isEmpty()));
    }

    /**
     * Returns whether the statement may delete or change a key. That may cascade to other tables, through foreign keys
     * that the catalog hides from this user.
     */
    private static boolean mayCascade(MySqlStatementFootprint footprint) {
        TableStatement statement = footprint.plain().orElseThrow();
        TableCatalogEntry table = footprint.plainTable().orElseThrow();
        return statement.deletes()
                || footprint.all().has(0, "REPLACE")
                || statement.assignments().entrySet().stream()
                        .filter(assignment ->
                                !assignment.getValue().column("").equals(Optional.of(assignment.getKey())))
                        .flatMap(assignment -> table.linesThatUse(assignment.getKey()))
                        .anyMatch(line -> !TableCatalogEntry.isCheck(line));
    }

    /**
     * Returns whether the statement's group contains other statements, whose executions alternate with those of this
     * one.
     */
    boolean isShared(int position) {
        return Arrays.stream(groups).filter(group -> group == groups[position]).count() > 1;
    }

    List<StatementRun> arranged(List<StatementRun> runs) {
        return runs.stream()
                .sorted(Comparator.comparingInt(run -> groups[run.statement().position()]))
                .toList();
    }
}
