package io.effectivelyonce.source;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * An application with Spring Modulith's event publication registry. Its module listener fails the first time that it
 * gets an order.
 */
@EnableAutoConfiguration
public class ModulithShop {
    public record OrderPaid(String orderId) {}

    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    @ApplicationModuleListener
    public void ship(OrderPaid event) {
        if (seen.add(event.orderId())) {
            throw new IllegalStateException("the warehouse is away");
        }
    }

    /** The listener of the guide. */
    public static class OutboxWriter {
        private final JdbcTemplate jdbc;
        private final ObjectMapper json = new ObjectMapper();

        OutboxWriter(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @EventListener
        @Transactional(propagation = Propagation.MANDATORY)
        public void toOutbox(OrderPaid event) throws JsonProcessingException {
            jdbc.update("""
                    insert into outbox_event (id, aggregate_id, type, payload, created_at)
                    values (gen_random_uuid(), ?, 'OrderPaid', ?::jsonb, clock_timestamp())""", event.orderId(), json.writeValueAsString(event));
        }
    }
}
