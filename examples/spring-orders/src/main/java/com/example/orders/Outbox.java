package com.example.orders;

import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Writes events to the outbox table. It knows nothing of orders, so it can be copied as it is. */
@Component
class Outbox {
    private final JdbcClient jdbc;
    private final JsonMapper json;

    Outbox(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /** Writes an event in the caller's transaction, and fails if there is none. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void add(String aggregateType, String aggregateId, long version, String type, Object payload) {
        jdbc.sql("""
                insert into outbox (id, aggregatetype, aggregateid, version, type, payload)
                values (?, ?, ?, ?, ?, ?::jsonb)""")
                .params(UUID.randomUUID(), aggregateType, aggregateId, version, type, json.writeValueAsString(payload))
                .update();
    }
}
