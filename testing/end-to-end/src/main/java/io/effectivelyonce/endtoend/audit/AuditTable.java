package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the results of an audit as a table, with one line for each table, index and topic, and then the controls. */
public final class AuditTable {
    private static final String ROW = "%-32s %9s %9s %6s %8s %6s";

    private AuditTable() {}

    /** The lines of these sections and of the controls. */
    public static List<String> of(AuditReport report, AuditSection... sections) {
        List<String> lines = new ArrayList<>();
        lines.add(ROW.formatted("", "expected", "arrived", "lost", "doubled", "wrong"));
        for (AuditSection section : sections) {
            report.results(section).forEach(result -> lines.add(row(result)));
        }
        lines.add("");
        report.controls().forEach(control -> lines.add(row(control)));
        return lines;
    }

    private static String row(AuditResult result) {
        return ROW.formatted(
                result.where(),
                number(result.expected()),
                number(result.found()),
                number(result.count(ViolationKind.LOST)),
                number(result.count(ViolationKind.DOUBLED)),
                number(result.wrong()));
    }

    /** Formats a number with commas between thousands. */
    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
