package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.server.AbstractServer;
import io.effectivelyonce.localstack.server.BaseSettings;
import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.Jdk;
import io.effectivelyonce.localstack.server.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The Spring Boot application of the part spring-shop. It starts with only the listener that stays. */
final class SpringShop extends AbstractServer implements AutoCloseable {
    static final String STOCK = "insert into stock (sku, reserved, inspections, version) values ('lamp', 0, 0, 0)";

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SCHEMA = "spring.jpa.properties.jakarta.persistence.schema-generation.";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = Ports.free();
    private final List<String> properties;

    SpringShop(Path folder, LocalStack stack, Mailpit mailpit) {
        super("spring-shop", folder);
        properties = new ArrayList<>(List.of(
                "server.address=127.0.0.1",
                "server.port=" + port,
                "server.tomcat.basedir=tomcat",
                "spring.datasource.url=" + stack.postgres().database("service").jdbcUrl(),
                "spring.datasource.username=" + stack.postgres().user(),
                "spring.datasource.password=" + stack.postgres().password(),
                "spring.kafka.bootstrap-servers=" + stack.kafka().bootstrapServers(),
                "spring.mail.host=" + mailpit.host(),
                "spring.mail.port=" + mailpit.port(),
                SCHEMA + "database.action=create",
                SCHEMA + "scripts.action=create",
                SCHEMA + "scripts.create-target=schema.sql"));
    }

    /** The SQL with which Hibernate has created the tables. */
    String schema() throws IOException {
        return Files.readString(folder().resolve("schema.sql"));
    }

    /** Restarts the application on the same tables, with a further line in its properties. */
    void restartWith(String property) {
        stop();
        properties.removeIf(line -> line.startsWith(SCHEMA));
        properties.add(property);
        start();
    }

    /** Sends a request, which must succeed. */
    void post(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(LIMIT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    @Override
    protected void prepare() throws IOException {
        Files.write(folder().resolve("application.properties"), properties);
    }

    @Override
    protected List<String> command() {
        return List.of(
                Jdk.current().program("java"),
                "-Xmx384m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:MetaspaceSize=256m",
                "-XX:-UseDynamicNumberOfCompilerThreads",
                "-XX:ReservedCodeCacheSize=128m",
                "-XX:+UnlockDiagnosticVMOptions",
                BaseSettings.NO_VERIFICATION,
                "-cp",
                BuildLayout.find().classPath(name()),
                "com.example.shop.ShopApplication");
    }

    /** The request changes nothing, because the relay begins stopped. */
    @Override
    protected void probe() {
        post("/relay/stop");
    }

    @Override
    public void close() {
        kill();
        Ports.giveBack(port);
    }
}
