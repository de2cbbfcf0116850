package io.effectivelyonce.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.junit.jupiter.api.Test;

class KafkaLoginsTest {

    private static final String JAAS = "sasl.jaas.config";

    private final Map<String, String> sink = new HashMap<>(Map.of(
            "consumer.override.bootstrap.servers", "inside:9092",
            "consumer.override.security.protocol", "SASL_SSL",
            "consumer.override.sasl.jaas.config", "${vault:kafka:login}"));

    @Test
    void replacesSettingWithoutResolvingIt() {
        assertThat(consumer(Map.of(JAAS, "own")))
                .containsEntry(JAAS, "own")
                .containsEntry("security.protocol", "SASL_SSL");
    }

    @Test
    void addsNoSecuritySettingToCompleteFile() {
        sink.put("consumer.override.ssl.keystore.password", "${vault:kafka:store}");
        assertThat(consumer(Map.of("security.protocol", "SSL"))).doesNotContainKeys(JAAS, "ssl.keystore.password");
    }

    @Test
    void prefersAddressOnCommandLine() {
        assertThat(consumer(Map.of(JAAS, "own", "bootstrap.servers", "file:9092")))
                .containsEntry("bootstrap.servers", "given:9092");
    }

    @Test
    void ignoresGroupAndIsolationLevelOfFile() {
        assertThat(consumer(Map.of(JAAS, "own", "group.id", "shop", "isolation.level", "read_uncommitted")))
                .doesNotContainKey("group.id")
                .containsEntry("isolation.level", "read_committed");
    }

    @Test
    void resolvesWithProvidersOfFile() {
        String variable = System.getenv().containsKey("PATH") ? "PATH" : "Path";
        Map<String, String> file = Map.of(
                JAAS,
                "${env:" + variable + "}",
                "config.providers",
                "env",
                "config.providers.env.class",
                EnvVarConfigProvider.class.getName());
        assertThat(consumer(file)).containsEntry(JAAS, System.getenv(variable));
    }

    private Map<String, Object> consumer(Map<String, String> commandConfig) {
        WorkerConfig worker = new WorkerConfig(Optional.empty(), commandConfig, List.of());
        return new KafkaLogins(worker, Optional.of("given:9092"), commandConfig)
                .consumer(new Connector(sink, Optional.empty()))
                .properties();
    }
}
