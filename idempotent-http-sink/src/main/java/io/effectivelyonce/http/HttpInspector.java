package io.effectivelyonce.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.DeliveryTableInspector;
import io.effectivelyonce.delivery.table.NoRequestStore;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.http.config.RequestOptions;
import io.effectivelyonce.http.config.TableOptions;
import io.effectivelyonce.http.config.TestRequests;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.RequestConverter;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.TestTarget;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.task.SinkOptions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Tells the CLI what the HTTP sink would send for a record, and what its delivery table shows. It never contacts the
 * service.
 */
public final class HttpInspector extends SinkInspector<DeliveryRequest> {
    /** The CLI finds the HTTP sink through this class, with a {@code ServiceLoader}. */
    public static final class Provider implements InspectorProvider {
        private static final Pattern CONNECTION_OPTIONS = Pattern.compile(
                "(delivery\\.connection|connection|auth|bearer|api\\.key|credentials|oauth2|webhook|hmac|https|http\\.proxy)\\.");

        /**
         * Matches the part of a URL before its path. A reference to a config provider in that part may contain slashes.
         */
        private static final Pattern ORIGIN = Pattern.compile("^(?:\\w+://)?(?:\\$\\{[\\w-]+:[^}]*+}|[^/?#])*+");

        @Override
        public SinkConnector connector() {
            return new IdempotentHttpSinkConnector();
        }

        @Override
        public SinkOptions options() {
            return HttpSinkOptions.INSTANCE;
        }

        @Override
        public SinkInspector<?> inspect(Map<String, String> configured) {
            Map<String, String> props = HttpSinkOptions.INSTANCE.normalize(configured);
            return new HttpInspector(props, new HttpSinkConfig(props));
        }

        /**
         * Returns the configuration with the addresses and the credentials of a test's servers in place of the real
         * ones.
         */
        @Override
        public Map<String, String> redirect(Map<String, String> configured, TestTarget target) {
            Map<String, String> props = target.replaceConnection(
                    HttpSinkOptions.INSTANCE.normalize(configured),
                    CONNECTION_OPTIONS,
                    DeliveryOptions.USER,
                    DeliveryOptions.PASSWORD);
            target.deliveryTableUrl().ifPresent(url -> props.put(DeliveryOptions.URL, url));
            String origin = Matcher.quoteReplacement(target.url().replaceFirst("/$", ""));
            for (String option : List.of(RequestOptions.URL, TableOptions.RECONCILE_URL)) {
                props.computeIfPresent(
                        option,
                        (name, url) -> url.isBlank()
                                ? url
                                : ORIGIN.matcher(TestRequests.withoutFixedParameters(url.strip()))
                                        .replaceFirst(origin));
            }
            TestRequests.removeFixedHeaders(props);
            if (!props.getOrDefault(DeliveryOptions.TABLE, "").isEmpty()
                    && props.containsKey(DeliveryOptions.KEY_WINDOW)) {
                // The idempotency key may have been the ID of a signed webhook, whose secret is removed above.
                props.putIfAbsent(DeliveryOptions.ON_UNKNOWN, "fail");
            }
            return props;
        }
    }

    private final HttpSinkConfig config;
    private final Optional<DeliveryTableInspector> stored;

    /** Determines which records are outside the deduplication window if there is no delivery table. */
    private final NoRequestStore noTable;

    private HttpInspector(Map<String, String> props, HttpSinkConfig config) {
        super(props, new RequestConverter(config), Optional.of(config.eventId()));
        this.config = config;
        this.stored = config.deliveryTable().map(table -> new DeliveryTableInspector(config));
        this.noTable = new NoRequestStore(config.ageLimits());
    }

    @Override
    protected List<Effect> effects(ConvertedRecord<DeliveryRequest> read) {
        DeliveryRequest request = read.event();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("URL", request.uri().toString());
        request.headers().forEach(header -> headers.put(header.getKey(), header.getValue()));
        // The option that configures these headers is of type password, so their values are masked.
        config.request().headers().forEach(header -> headers.replace(header.name(), Password.HIDDEN));
        return List.of(new Effect(
                request.method(),
                /* sql= */ "",
                headers,
                new String(request.body(), UTF_8),
                "Credentials and signatures are added to each attempt."));
    }

    @Override
    protected List<Evidence> examine(List<ConvertedRecord<DeliveryRequest>> events) {
        Optional<DeliveryTableInspector.Coverage> table = stored.map(DeliveryTableInspector::coverage);
        return events.stream().map(read -> withoutRow(read, table)).toList();
    }

    /**
     * Says what sending the record again would do, given that the delivery table has no row for it or doesn't exist.
     */
    private Evidence withoutRow(
            ConvertedRecord<DeliveryRequest> read, Optional<DeliveryTableInspector.Coverage> table) {
        DeliveryAttempt attempt = DeliveryAttempt.of(/* consumer= */ "", read.event(), read.record());
        if (table.isPresent()) {
            return table.get().withoutRow(attempt);
        }
        Optional<ClaimResponse.TooOld> tooOld = noTable.tooOld(attempt);
        if (tooOld.isPresent()) {
            return Evidence.tooOld(tooOld.get().behavior(), tooOld.get().finding());
        }

        if (read.event().isIdempotent()) {
            return new Evidence(
                    Finding.OVERWRITES,
                    "there is no delivery.table, and the method is "
                            + read.event().method());
        }
        if (!config.reliesOnKeys()) {
            return new Evidence(Finding.UNPROTECTED, "there is neither a delivery.table nor an idempotency key");
        }
        Instant forgotten = attempt.recordTime()
                .map(time -> time.plus(config.idempotency().window()))
                .orElse(Instant.EPOCH);
        return new Evidence(
                Finding.REPEATABLE,
                "there is no delivery.table; the service keeps the key for key.window.ms",
                Optional.empty(),
                Optional.of(forgotten));
    }

    /**
     * A POST to a fixed URL, such as a payout, is about its record's key, and not about the URL that all keys share.
     * For any other request, the URL may name the resource, so a POST must not restore what a later DELETE has erased.
     */
    @Override
    protected WriteSet writeSetOf(ConvertedRecord<DeliveryRequest> read) {
        boolean isAboutKey =
                read.event().method().equals("POST") && read.record().key() != null && !config.urlDependsOnRecord();
        return WriteSet.of(Set.of(read.event().uri()), isAboutKey ? WriteSet.Scope.KEY : WriteSet.Scope.ROW_AND_KEY);
    }

    @Override
    protected DetachedTask newTask(Map<String, String> props, TaskPurpose purpose) {
        return new DetachedTask(new IdempotentHttpSinkTask(), props, purpose);
    }

    @Override
    public Optional<DedupeTable> table() {
        return stored.map(DedupeTable.class::cast);
    }

    @Override
    public Optional<RequestsInDoubt> requestsInDoubt() {
        return stored.map(RequestsInDoubt.class::cast);
    }

    @Override
    public void close() {
        stored.ifPresent(DeliveryTableInspector::close);
    }
}
