package io.effectivelyonce.localstack.kafka;

import io.effectivelyonce.localstack.server.BaseSettings;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.nio.file.Path;
import java.util.OptionalInt;

/** Settings of the Kafka broker ({@code server.properties}). */
public final class BrokerSettings extends BaseSettings<BrokerSettings> {
    private OptionalInt saslPort = OptionalInt.empty();

    public BrokerSettings() {
        super("-Xms256m", "-Xmx1g", "-XX:+UnlockDiagnosticVMOptions", NO_VERIFICATION);
    }

    @Override
    protected BrokerSettings self() {
        return this;
    }

    /** Adds a listener with TLS, SCRAM and one user for PLAIN. The key store is one of {@link TestCertificates}. */
    public BrokerSettings sasl(Path keyStore, String user, String password) {
        saslPort = OptionalInt.of(Ports.free());
        return set("ssl.keystore.location", keyStore)
                .set("ssl.keystore.password", TestCertificates.PASSWORD)
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                .set(
                        "listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required;")
                .set(
                        "listener.name.sasl_ssl.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_" + user + "=\""
                                + password + "\";");
    }

    OptionalInt saslPort() {
        return saslPort;
    }
}
