package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Settings;
import java.util.Optional;

/**
 * Advises an Elasticsearch sink that writes each document once, and takes the key as its id only by default. Setting
 * the option ends the advice. The remedy that keeps the ids comes last, and the other one says when it is safe.
 */
final class DocumentIdRule implements Rule {
    private static final String ID_FROM = "document.id.from";

    @Override
    public Optional<String> check(Settings sink) {
        return Rule.adviseIf(
                sink.is("write.method", "create") && !sink.has(ID_FROM) && !sink.is("key.ignore", "true"),
                "every event of a key but the first is dropped, because the key is the document id; the id must"
                        + " identify the event, so name the event's id in " + ID_FROM
                        + " while the sink has no lag, as"
                        + " docs/guides/elasticsearch.md#write-logs-to-data-streams-and-rollover-aliases shows. If each"
                        + " event has its own key, set " + ID_FROM + "=key");
    }
}
