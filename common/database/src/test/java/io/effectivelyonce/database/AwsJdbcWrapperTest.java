package io.effectivelyonce.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AwsJdbcWrapperTest {
    @Test
    void pluginsThatCouldMoveASessionAreLeftOutAlsoTheDefaultOnes() {
        Properties properties = new Properties();
        assertThat(AwsJdbcWrapper.withLoginsOnly(properties)).containsEntry("wrapperPlugins", "");
        properties.setProperty("wrapperPlugins", "failover2, iam,readWriteSplitting");
        assertThat(AwsJdbcWrapper.withLoginsOnly(properties)).containsEntry("wrapperPlugins", "iam");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql", "mariadb"})
    void withoutItsJarTheConfigurationIsWrongAndTheJarIsNamed(String scheme) {
        ConnectionConfig config = new ConnectionConfig(
                "jdbc:aws-wrapper:" + scheme + "://server.invalid/shop",
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                "test");
        DatabaseException failure = SqlStateClassifier.beforeAnyRecord(
                config.kind(), "connecting", assertThrows(SQLException.class, () -> ConnectionFactory.connect(config)));
        assertThat(failure).hasMessageContaining("aws-advanced-jdbc-wrapper");
        assertThat(failure.kind()).isEqualTo(DatabaseException.Kind.CONFIGURATION);
    }
}
