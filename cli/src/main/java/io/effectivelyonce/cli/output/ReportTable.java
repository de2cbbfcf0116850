package io.effectivelyonce.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A table that accepts rows one at a time, and buffers only a few of them. No other table may be printed until it is
 * closed.
 */
public interface ReportTable extends AutoCloseable {
    void add(ReportRow row);

    @Override
    void close();

    /** Prints all rows, in parts that each have their own heading. */
    final class Whole implements ReportTable {
        private static final int CHARACTERS_IN_PART = 1_000_000;

        private final Report report;
        private final List<ReportRow> rows = new ArrayList<>();
        private long characters;

        Whole(Report report) {
            this.report = report;
        }

        @Override
        public void add(ReportRow row) {
            rows.add(row);
            characters += row.json().toString().length();
            if (characters > CHARACTERS_IN_PART) {
                close();
            }
        }

        @Override
        public void close() {
            report.printRows(rows);
            rows.clear();
            characters = 0;
        }
    }

    /** Prints at most twenty rows. If there are more, the urgent ones come first. */
    final class Summary implements ReportTable {
        private static final int ROWS = 20;

        private final Report report;
        private final Predicate<ReportRow> isUrgent;
        private final List<ReportRow> first = new ArrayList<>();
        private final List<ReportRow> urgent = new ArrayList<>();
        private long count;

        Summary(Report report, Predicate<ReportRow> isUrgent) {
            this.report = report;
            this.isUrgent = isUrgent;
        }

        @Override
        public void add(ReportRow row) {
            if (++count <= ROWS) {
                first.add(row);
            }
            if (urgent.size() < ROWS && isUrgent.test(row)) {
                urgent.add(row);
            }
        }

        @Override
        public void close() {
            if (count <= ROWS) {
                report.printRows(first);
                return;
            }
            report.printRows(Stream.concat(urgent.stream(), first.stream().filter(isUrgent.negate()))
                    .limit(ROWS)
                    .toList());
            report.print("and " + (count - ROWS) + " more; --json lists all");
        }
    }
}
