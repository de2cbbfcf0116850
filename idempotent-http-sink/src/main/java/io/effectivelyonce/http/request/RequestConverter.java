package io.effectivelyonce.http.request;

import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.RequestConfig;
import io.effectivelyonce.http.config.RequestConfig.NullValues;
import io.effectivelyonce.http.config.RequestOptions;
import io.effectivelyonce.http.config.TableOptions;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a record to its request. The result depends only on the record and the configuration, because endpoints
 * either reject a repeated idempotency key with a different body or ignore the new body.
 */
public final class RequestConverter implements RecordConverter<DeliveryRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(RequestConverter.class);
    private static final String DELETE = "DELETE";
    private static final byte[] NO_BODY = new byte[0];

    /** The memory of the objects that a request and its delivery need, without their text. */
    private static final int OVERHEAD = 640;

    private final RequestConfig config;
    private final ValueWriter values;
    private final RequestBodyRenderer body;
    private final RequestIds ids;
    private final RequestHeaders headers;
    private final DeleteTargetCheck deleteTargets;
    private final Map<String, List<Selector>> addressing;
    private boolean hasLoggedTombstone;

    public RequestConverter(HttpSinkConfig config) {
        this.config = config.request();
        this.ids = new RequestIds(config);
        this.values = new ValueWriter(
                this.config.values(),
                this.config.templates(),
                ids::requiredEventId,
                config.templateTexts(),
                config.acceptsShadowedFields());
        this.body = new RequestBodyRenderer(this.config, config.idempotency().bodyField(), values);
        this.headers = new RequestHeaders(this.config, config.idempotency(), config.credentials(), values);
        this.deleteTargets = config.deleteTargets();
        this.addressing = addressing(this.config, config.eventId().selectors(), ids.needsEventId());
    }

    /** Returns the selectors that identify a request's resource or its event, by option. */
    private static Map<String, List<Selector>> addressing(
            RequestConfig config, List<Selector> ofEventId, boolean needsEventId) {
        Map<String, List<Selector>> selectors = new LinkedHashMap<>();
        BiConsumer<String, Stream<Placeholder>> add = (option, placeholders) -> selectors.put(
                option,
                placeholders
                        .flatMap(each -> each.name().equals(ValueWriter.EVENT_ID)
                                ? Stream.concat(Stream.of(each.selector()), ofEventId.stream())
                                : Stream.of(each.selector()))
                        .toList());
        add.accept(RequestOptions.URL, config.url().placeholders());
        add.accept(
                RequestOptions.HEADERS,
                config.headers().stream().flatMap(each -> each.value().placeholders()));
        config.reconciliation().ifPresent(query -> {
            add.accept(TableOptions.RECONCILE_URL, query.url().placeholders());
            add.accept(TableOptions.RECONCILE_TEXT, query.text().placeholders());
        });
        if (needsEventId) {
            selectors.put(EventIdOptions.FROM, ofEventId);
        }
        return selectors;
    }

    @Override
    public Conversion<DeliveryRequest> convert(SinkRecord record) {
        boolean deletes = record.value() == null;
        if (deletes && config.onNull() != NullValues.DELETE) {
            return tombstone(record);
        }
        if (deletes) {
            config.url()
                    .path()
                    .placeholders()
                    .forEach(each -> deleteTargets.requireNameOfWrites(record, RequestOptions.URL, each));
        }
        deleteTargets.requireRealAddress(record, addressing);
        String method = deletes ? DELETE : config.method();
        Optional<String> eventId = ids.eventId(record);
        Optional<String> key = ids.idempotencyKey(eventId);
        boolean empty = deletes || (method.equals(DELETE) && config.template().isEmpty());
        byte[] content = empty ? NO_BODY : render(RequestOptions.BODY, () -> body.of(record, key));
        String type = empty ? "" : body.type(record);
        DeliveryRequest request = new DeliveryRequest(
                method,
                render(RequestOptions.URL, () -> config.url().render(record, values)),
                render(RequestOptions.HEADERS, () -> headers.of(record, type, key)),
                content,
                eventId.orElse(""),
                key,
                Request.keyOf(record),
                render(TableOptions.RECONCILE_URL, () -> outcomeQuery(record)));
        return new Converted<>(request, memoryOf(request), /* needsValue= */ false);
    }

    /** An address counts twice, because a URI keeps both its text and its parts. */
    private static long memoryOf(DeliveryRequest request) {
        long bytes = OVERHEAD
                + SizeEstimator.ofArray(request.body().length)
                + 2L * request.uri().toString().length()
                + SizeEstimator.ofString(request.eventId());
        for (Map.Entry<String, String> header : request.headers()) {
            bytes += SizeEstimator.ofString(header.getValue());
        }
        return bytes
                + request.outcomeQuery()
                        .map(query -> OVERHEAD / 2
                                + 2L * query.uri().toString().length()
                                + SizeEstimator.ofString(query.text()))
                        .orElse(0L);
    }

    private Conversion<DeliveryRequest> tombstone(SinkRecord record) {
        NullValues reaction = config.onNull();
        if (reaction == NullValues.FAIL || reaction == NullValues.REJECT) {
            throw new RecordException(
                    reaction == NullValues.FAIL ? Reaction.FAIL : Reaction.REJECT,
                    "the value is null; set behavior.on.null.values to delete if such a record is to delete the"
                            + " resource at its address, or to ignore if the resource is to stay");
        }
        if (reaction == NullValues.LOG && !hasLoggedTombstone) {
            hasLoggedTombstone = true;
            LOG.warn(
                    "{}: the record is counted as filtered, because its value is null. Set"
                            + " behavior.on.null.values=delete to send DELETE requests for such records. Further such records"
                            + " are not logged.",
                    Coordinates.of(record));
        }
        return new Filtered<>();
    }

    /** Renders a part of the request, and adds its option to the message if that fails. */
    private static <T> T render(String option, Supplier<T> rendering) {
        try {
            return rendering.get();
        } catch (RecordException e) {
            throw e.withContext(option);
        }
    }

    private Optional<OutcomeQuery> outcomeQuery(SinkRecord record) {
        return config.reconciliation()
                .map(query -> new OutcomeQuery(
                        query.url().render(record, values),
                        query.done(),
                        values.render(query.text(), record).orElse("")));
    }
}
