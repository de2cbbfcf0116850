package io.effectivelyonce.elasticsearch.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.document.DocumentAdapter;
import io.effectivelyonce.elasticsearch.index.DeleteEntryClient;
import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Sends probes to a server, which has to accept each of them without changing anything. */
public final class BulkProbeSender implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ElasticsearchExtension server;
    private final URI node;
    private final HttpTransport transport;
    private final String name = "control-" + UUID.randomUUID();

    public BulkProbeSender(ElasticsearchExtension server) {
        this.server = server;
        this.node = URI.create(server.url());
        this.transport = new HttpTransport(List.of(node), TestConfigs.CONFIG.connection(), PATIENCE, PATIENCE);
    }

    public void toAnIndexThatDoesNotExist() throws InterruptedException {
        taken(name);
        assertThat(server.ask("GET", "/" + name, "").path("status").asInt()).isEqualTo(404);
    }

    public void toAnIndexAndToItsAlias() throws InterruptedException {
        create(name, "\"aliases\":{\"" + name + "-alias\":{\"is_write_index\":true}}");
        takenAndNothingChanged(name);
    }

    public void throughAPipeline() throws InterruptedException {
        String piped = name + "-piped";
        server.ask("PUT", "/_ingest/pipeline/" + piped, "{\"processors\":[]}");
        create(
                piped,
                "\"settings\":{\"index.default_pipeline\":\"" + piped + "\"},\"aliases\":{\"" + piped + "-alias\":{}}");
        taken(piped + "-alias", Optional.of(piped));
        takenAndNothingChanged(piped);
    }

    private void create(String index, String content) {
        assertThat(server.ask("PUT", "/" + index, "{" + content + "}")
                        .path("acknowledged")
                        .asBoolean())
                .isTrue();
    }

    private void takenAndNothingChanged(String index) throws InterruptedException {
        String before = server.text("/" + index + "/_mapping");
        taken(index);
        taken(index + "-alias");
        assertThat(server.count(index)).isZero();
        assertThat(server.document(index, "effectively-once-control")
                        .path("found")
                        .asBoolean(true))
                .isFalse();
        assertThat(server.text("/" + index + "/_mapping")).isEqualTo(before);
    }

    private void taken(String index) throws InterruptedException {
        taken(index, Optional.empty());
    }

    private void taken(String index, Optional<String> pipeline) throws InterruptedException {
        BulkClient client = new BulkClient(
                transport,
                TestConfigs.INDICES,
                new DocumentAdapter(TestConfigs.CONFIG, TestConfigs.INDICES),
                new DeleteGuard(
                        TestConfigs.INDICES,
                        new DeleteEntryClient(transport, "connection.username"),
                        VersionType.EXTERNAL,
                        true),
                new SoftDeleteGuard(transport, Optional.empty()),
                new NumberGuard(TestConfigs.INDICES, false),
                pipeline,
                PATIENCE,
                TestConfigs.CONFIG.connection().credentialsKey(),
                false,
                new InFlightRequests(),
                new BulkMetrics(TaskMetrics.of(new FakeSinkTaskContext(Map.of()))));
        assertThat(client.probe(node, index))
                .isInstanceOfSatisfying(
                        BulkReply.Accepted.class,
                        accepted -> assertThat(accepted.items()).singleElement().matches(BulkResponse.Item::isError));
    }

    @Override
    public void close() {
        transport.close();
    }
}
