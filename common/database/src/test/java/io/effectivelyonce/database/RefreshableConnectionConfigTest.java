package io.effectivelyonce.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefreshableConnectionConfigTest {
    private final RefreshableConnectionConfig config = new RefreshableConnectionConfig(configOf("old"));

    private static ConnectionConfig configOf(String user) {
        return new ConnectionConfig(
                "jdbc:postgresql://localhost/shop", Optional.of(user), Optional.empty(), Map.of(), "test");
    }

    private static DatabaseException error(String state) {
        return SqlStateClassifier.beforeAnyRecord(
                DatabaseKind.POSTGRES, "connecting", new SQLException("refused", state));
    }

    @Test
    void readsTheConfigurationAgainOnceAfterARefusedLogin() {
        config.refreshIfRefused(() -> configOf("unasked"));
        assertThat(config.current()).isEqualTo(configOf("old"));

        config.connectionFailed(error("28P01"));
        config.refreshIfRefused(() -> configOf("new"));
        assertThat(config.current()).isEqualTo(configOf("new"));

        config.refreshIfRefused(() -> configOf("unasked"));
        assertThat(config.current()).isEqualTo(configOf("new"));
    }

    @Test
    void keepsTheCredentialsIfTheServerIsUnreachable() {
        config.connectionFailed(error("08001"));
        config.refreshIfRefused(() -> configOf("unasked"));
        assertThat(config.current()).isEqualTo(configOf("old"));
    }

    @Test
    void keepsTheCredentialsIfTheConfigurationCantBeRead() {
        config.connectionFailed(error("28P01"));
        config.refreshIfRefused(() -> {
            throw new IllegalStateException("the provider is unavailable");
        });
        assertThat(config.current()).isEqualTo(configOf("old"));
    }
}
