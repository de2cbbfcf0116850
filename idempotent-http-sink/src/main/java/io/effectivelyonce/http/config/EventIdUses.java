package io.effectivelyonce.http.config;

import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.HashSet;
import java.util.Set;

/** Finds the parts of a request into which the configuration puts the event ID. */
public final class EventIdUses {
    private EventIdUses() {}

    /** Returns the names of the idempotency key's header, and of the headers whose templates name the event ID. */
    public static Set<String> inHeaders(HttpSinkConfig config) {
        Set<String> names = new HashSet<>();
        names.add(config.idempotency().header());
        for (HeaderTemplate header : config.request().headers()) {
            if (occurIn(header.value(), config.eventId())) {
                names.add(header.name());
            }
        }
        return names;
    }

    static boolean occurIn(RecordTemplate template, EventIdExtractor ids) {
        return template.placeholders()
                .anyMatch(each -> each.name().equals(ValueWriter.EVENT_ID) || ids.reads(each.selector()));
    }
}
