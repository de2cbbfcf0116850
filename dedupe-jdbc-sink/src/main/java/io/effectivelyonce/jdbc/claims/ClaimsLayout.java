package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The columns and the unique keys of an existing claims table, which the sink or an application may have created.
 *
 * @param columns the columns, with names in lower case if the database ignores their case
 * @param keys the columns of each unique key
 */
public record ClaimsLayout(List<ClaimsColumn> columns, List<Set<String>> keys) {
    public static final String CONSUMER = "consumer";
    public static final String EVENT_ID = "event_id";
    public static final String DAY = "event_day";
    public static final String TIME = "processed_at";

    public Optional<ClaimsColumn> column(String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    public boolean has(String name, Kind kind) {
        Optional<ClaimsColumn> column = column(name);
        return column.isPresent() && column.get().kind() == kind;
    }

    /**
     * Returns the further columns that each claim fills, because JPA creates them without a default. The time of the
     * claim has the kind {@link Kind#TIMESTAMP}. A key named {@code id} gets a random UUID, or a random negative
     * number, which the application's own sequence never hands out.
     */
    public List<ClaimsColumn> filledColumns() {
        List<ClaimsColumn> filled = new ArrayList<>();
        for (ClaimsColumn column : columns) {
            boolean isTime = column.name().equals(TIME) && column.kind() == Kind.TIMESTAMP;
            boolean isKey = column.name().equals("id")
                    && keys.contains(Set.of("id"))
                    && (column.kind() == Kind.UUID || column.kind() == Kind.BIGINT);
            if ((isTime || isKey) && column.lacksDefault()) {
                filled.add(column);
            }
        }
        return filled;
    }
}
