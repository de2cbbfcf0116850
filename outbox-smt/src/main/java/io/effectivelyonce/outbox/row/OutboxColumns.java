package io.effectivelyonce.outbox.row;

import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;

/** The names of the columns that every outbox table has. */
public record OutboxColumns(String id, String key, String type, String payload, String route) {
    private boolean areIn(Schema row) {
        return areInExceptRoute(row) && row.field(route) != null;
    }

    private boolean areInExceptRoute(Schema row) {
        boolean keyIsNoColumn = key.isEmpty() || key.contains(".");
        return Stream.of(id, payload).allMatch(column -> row.field(column) != null)
                && (keyIsNoColumn || row.field(key) != null);
    }

    /** The names per database: in Oracle, names that the user has not configured are in upper case. */
    public record Names(OutboxColumns standard, OutboxColumns oracle) {
        public OutboxColumns in(ChangeEvent change) {
            return "oracle".equals(change.connector()) ? oracle : standard;
        }

        /** The names in a row whose database is unknown. */
        public OutboxColumns in(Schema row) {
            return oracle.areIn(row) ? oracle : standard;
        }

        /** Whether the row has the columns of an outbox. */
        public boolean areIn(Schema row) {
            return in(row).areIn(row);
        }

        /**
         * Whether the row may be of an outbox with a fixed topic. Other tables can have these columns too, so it only
         * justifies a warning.
         */
        public boolean areInExceptRoute(Schema row) {
            return standard.areInExceptRoute(row) || oracle.areInExceptRoute(row);
        }
    }
}
