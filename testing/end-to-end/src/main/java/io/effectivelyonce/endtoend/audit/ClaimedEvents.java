package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.EventHeaders;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The events that a consumer has claimed. A claim is committed together with the rows of its event, which
 * {@link AuditQuery} checks.
 */
public final class ClaimedEvents implements Predicate<ConsumerRecord<String, String>> {
    private final Set<String> ids = new HashSet<>();

    private ClaimedEvents() {}

    /** Reads the claims. */
    public static ClaimedEvents of(Connection business, String consumer) throws SQLException {
        ClaimedEvents claimed = new ClaimedEvents();
        try (PreparedStatement statement =
                business.prepareStatement("select event_id::text from processed_events where consumer = ?")) {
            statement.setString(1, consumer);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    claimed.ids.add(rows.getString(1));
                }
            }
        }
        return claimed;
    }

    @Override
    public boolean test(ConsumerRecord<String, String> record) {
        return EventHeaders.find(record, "id").filter(ids::contains).isPresent();
    }
}
