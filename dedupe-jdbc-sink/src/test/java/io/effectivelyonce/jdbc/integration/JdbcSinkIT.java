package io.effectivelyonce.jdbc.integration;

import io.effectivelyonce.jdbc.DedupeJdbcSinkTask;
import io.effectivelyonce.jdbc.TestConnectors;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.AbstractSinkIT;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled
class JdbcSinkIT extends AbstractSinkIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @AutoClose
    private final TcpProxy proxy = new TcpProxy(postgres.server().port());

    JdbcSinkIT() {
        super(TestConnectors.withLongTimeout(), DedupeJdbcSinkTask::new, "connection.url", "event.id.from");
    }

    @Override
    protected Map<String, String> writingTo(String template) {
        return Map.of(
                "dedupe.consumer",
                "smoke",
                "connection.url",
                "postgres://127.0.0.1:" + proxy.port() + "/" + postgres.name(),
                "connection.user",
                postgres.server().user(),
                "connection.password",
                postgres.server().password(),
                "event.id.from",
                "header.id",
                "event.id.type",
                "text",
                "insert.mode",
                "insert",
                "auto.create",
                "true",
                "table.name.format",
                template);
    }

    @Override
    protected long effectsIn(String target) {
        return postgres.count(target);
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
