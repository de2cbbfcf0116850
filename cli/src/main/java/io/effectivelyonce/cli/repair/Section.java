package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import java.util.List;

/** One part of what a {@link Plan} tells the operator. A planner only creates sections, and the runner prints them. */
interface Section {
    void print(Report report);

    static Section message(String sentence) {
        return report -> report.message(sentence);
    }

    static Section warning(String sentence) {
        return report -> report.warn(sentence);
    }

    static Section field(String name, Object value) {
        return report -> report.field(name, value);
    }

    static Section table(String name, List<ReportRow> rows) {
        return report -> report.table(name, rows);
    }

    /** Returns a table of which the text output has only some rows, and those with a risk first. */
    static Section summary(String name, List<ReportRow> rows) {
        return report -> report.summary(name, rows, /* urgent= */ row -> row.has("risk"));
    }
}
