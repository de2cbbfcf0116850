package io.effectivelyonce.elasticsearch.integration;

import io.effectivelyonce.elasticsearch.TestConnectors;
import io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkTask;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.AbstractSinkIT;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled
class ElasticsearchSinkIT extends AbstractSinkIT {
    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    @AutoClose
    private final TcpProxy proxy = new TcpProxy(URI.create(server.url()).getPort());

    ElasticsearchSinkIT() {
        super(
                TestConnectors.withLongTimeout(),
                VersionedElasticsearchSinkTask::new,
                "connection.url",
                "document.id.from");
    }

    @Override
    protected Map<String, String> writingTo(String template) {
        return Map.of(
                "connection.url",
                "http://127.0.0.1:" + proxy.port(),
                "version.from",
                "header.version",
                "version.type",
                "external",
                "index.name.format",
                template);
    }

    @Override
    protected long effectsIn(String target) {
        return server.count(target);
    }

    @Override
    protected void disconnect() {
        proxy.disconnect();
    }

    @Override
    protected void reconnect() {
        proxy.restore();
    }
}
