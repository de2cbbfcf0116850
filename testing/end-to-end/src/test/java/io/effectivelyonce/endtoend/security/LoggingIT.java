package io.effectivelyonce.endtoend.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.EveryPlugin;
import io.effectivelyonce.endtoend.support.EveryPlugin.Deployment;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Raises the log level of a real worker to TRACE, and sends valid and invalid events through all plugins. Each key,
 * value and secret contains the word "canary", and all three servers quote values in their errors.
 */
@ExtendWith(SharedPipeline.class)
class LoggingIT {
    private static final String NAME = "logged";
    private static final String LOGGER = "io.effectivelyonce";
    private static final String SECRET = "canary-secret";
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private static List<String> log;

    @BeforeAll
    static void runAllPlugins(Pipeline pipeline) throws Exception {
        HttpServer receiver = echoingReceiver();
        List<Deployment> started = new ArrayList<>();
        int earlierLines = lines(pipeline).size();
        pipeline.rest().setLogLevel(LOGGER, "TRACE");
        try (EveryPlugin plugins = new EveryPlugin(pipeline, NAME)) {
            writeEvents(pipeline.stack().postgres().database(NAME));
            List<Deployment> all = new ArrayList<>(plugins.sinks());
            all.add(plugins.source());
            for (Deployment each : all) {
                pipeline.rest().put(each.name(), withSecrets(each, receiver));
                started.add(each);
            }
            RawTopic topic = new RawTopic(pipeline.stack().kafka().bootstrapServers(), NAME);
            await().atMost(LIMIT)
                    .until(() -> pipeline.stack()
                            .postgres()
                            .database(NAME)
                            .rows("select id from outbox where published_at is null")
                            .isEmpty());
            plugins.sinks().forEach(sink -> topic.awaitReadBy(sink.name()));
        } finally {
            started.forEach(each -> pipeline.rest().delete(each.name()));
            pipeline.rest().setLogLevel(LOGGER, "INFO");
            receiver.stop(0);
        }
        log = lines(pipeline).stream().skip(earlierLines).toList();
    }

    private static List<String> lines(Pipeline pipeline) throws IOException {
        return Files.readAllLines(pipeline.stack().connect().log(), StandardCharsets.ISO_8859_1);
    }

    /** The third event violates a constraint, and the fifth has text in place of its number. */
    private static void writeEvents(Database database) throws Exception {
        database.run("create role logged superuser login password '" + SECRET + "'");
        database.run("""
alter table invoices add note text, add constraint not_three check (number <> 3);
insert into outbox (id, aggregatetype, aggregateid, type, version, payload)
select gen_random_uuid(), 'order', 'canary-key-' || n, 'OrderPaid', n, jsonb_build_object(
    'number', case n when 5 then '"canary-invalid"' else to_jsonb(n) end, 'note', 'canary-value')
from generate_series(1, 6) n""");
    }

    private static Map<String, String> withSecrets(Deployment deployment, HttpServer receiver) {
        Map<String, String> config = deployment.config();
        config.replaceAll((key, value) -> key.endsWith(".user") ? NAME : key.endsWith(".password") ? SECRET : value);
        if (config.containsKey("topics")) {
            config.put("tasks.max", "1");
            config.put("errors.tolerance", "all");
            config.put("errors.deadletterqueue.topic.name", NAME + "-dead");
            config.put("errors.deadletterqueue.context.headers.enable", "true");
            config.put("errors.deadletterqueue.topic.replication.factor", "1");
        }
        config.putAll(
                switch (deployment.plugin()) {
                    case "dedupe-jdbc-sink" ->
                        Map.of(
                                "statements.invoice.sql",
                                "insert into invoices values (:number, :note)",
                                "response.error.max.length",
                                "1000");
                    case "es-versioned-sink" ->
                        Map.of(
                                "connection.username",
                                NAME,
                                "connection.password",
                                SECRET,
                                "index.mapping",
                                "{\"properties\": {\"number\": {\"type\": \"long\"}}}");
                    case "idempotent-http-sink" ->
                        Map.of(
                                "http.api.url",
                                "http://127.0.0.1:" + receiver.getAddress().getPort() + "/${value.note}?key=" + SECRET,
                                "auth.type",
                                "bearer",
                                "bearer.token",
                                SECRET,
                                "response.rules",
                                "reject:422",
                                "response.error.max.length",
                                "1000",
                                "behavior.on.too.old",
                                "fail",
                                "accept.risks",
                                "repeated-requests");
                    default -> Map.<String, String>of();
                });
        return config;
    }

    /** The receiver is busy at first, and refuses the invalid event. Each response repeats the request's body. */
    private static HttpServer echoingReceiver() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                byte[] body = exchange.getRequestBody().readAllBytes();
                int status = new String(body, StandardCharsets.UTF_8).contains("invalid") ? 422 : 200;
                if (body.length > 0 && requests.getAndIncrement() == 0) {
                    status = 429;
                    exchange.getResponseHeaders().add("Retry-After", "1");
                }
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        receiver.start();
        return receiver;
    }

    @Test
    void logsNoValueOrSecret() {
        String basicAuth = Base64.getEncoder().encodeToString((NAME + ":" + SECRET).getBytes(StandardCharsets.UTF_8));

        assertThat(log).anyMatch(line -> line.contains(" TRACE "));
        assertThat(log)
                .filteredOn(line -> line.contains("canary") || line.contains(basicAuth))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '!', textBlock = """
source               # DEBUG # Poll marked no rows as published and read batch .*6 rows, .* in \\d+ ms
source               # DEBUG # Connect confirmed batch .*: 6 published, 0 dropped
source               # TRACE # Row .*: published as logged-\\d@0
source               # DEBUG # Routing events of table .*outbox to topic logged
source               # TRACE # Event .*: routed to topic logged
dedupe-jdbc-sink     # DEBUG # Transaction with .*logged-\\d@.* committed in \\d+ ms: .applied=
dedupe-jdbc-sink     # DEBUG # Splitting \\d records .*: .*statement 'invoice'
dedupe-jdbc-sink     # DEBUG # Rejecting 1 record .*constraint not_three
dedupe-jdbc-sink     # DEBUG # Committing offset \\d of logged-\\d, .*: all records have an outcome
dedupe-jdbc-sink     # TRACE # Record logged-\\d@\\d: applied
es-versioned-sink    # DEBUG # Bulk request with .*logged-\\d@.* bytes ended in \\d+ ms: .*400=1
es-versioned-sink    # DEBUG # Completed .*applied=
es-versioned-sink    # DEBUG # PUT .*/logged ended in \\d+ ms: status 200
es-versioned-sink    # TRACE # Record logged-\\d@\\d: rejected
idempotent-http-sink # DEBUG # POST for logged-\\d@\\d with \\d+ bytes ended in \\d+ ms: delivered
idempotent-http-sink # DEBUG # Repeating logged-\\d@\\d in \\d+ ms: status 429
idempotent-http-sink # DEBUG # Pausing all requests for \\d+ ms: the endpoint has asked
idempotent-http-sink # DEBUG # Transaction with \\d attempts and \\d results committed
idempotent-http-sink # TRACE # Record logged-\\d@\\d: rejected
""")
    void logsStepWithConnectorContext(String connector, String level, String message) {
        String pattern = ".* " + level + " \\[logged-" + connector + "\\|task-0[|a-z]*] " + message + ".*";

        assertThat(log.stream().anyMatch(line -> line.matches(pattern)))
                .as(pattern)
                .isTrue();
    }
}
