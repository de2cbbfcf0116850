package io.effectivelyonce.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorKindTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JDBC_SINK          | io.effectivelyonce.jdbc.DedupeJdbcSinkConnector
            ELASTICSEARCH_SINK | io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector
            HTTP_SINK          | io.effectivelyonce.http.IdempotentHttpSinkConnector
            SMTP_SINK          | io.effectivelyonce.smtp.SmtpSinkConnector
            POLLING_SOURCE     | io.effectivelyonce.source.PollingOutboxSourceConnector
            DEBEZIUM_POSTGRES  | io.debezium.connector.postgresql.PostgresConnector
            DEBEZIUM_MYSQL     | io.debezium.connector.mysql.MySqlConnector
            DEBEZIUM_MYSQL     | io.debezium.connector.mariadb.MariaDbConnector
            MIRROR             | org.apache.kafka.connect.mirror.MirrorSourceConnector
            MIRROR             | org.apache.kafka.connect.mirror.MirrorCheckpointConnector
            OTHER_SEARCH_SINK  | io.confluent.connect.elasticsearch.ElasticsearchSinkConnector
            OTHER_SEARCH_SINK  | io.aiven.kafka.connect.opensearch.OpensearchSinkConnector
            OTHER              | org.apache.kafka.connect.mirror.MirrorHeartbeatConnector
            OTHER              | io.confluent.connect.jdbc.JdbcSinkConnector
            """)
    void recognisesClassAndItsAliases(ConnectorKind kind, String className) {
        String simpleName = className.substring(className.lastIndexOf('.') + 1);

        assertThat(Stream.of(className, " " + className + " ", simpleName, simpleName.replace("Connector", "")))
                .map(ConnectorKindTest::kindOf)
                .containsOnly(kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTHER_DEBEZIUM | io.debezium.connector.sqlserver.SqlServerConnector
            OTHER_DEBEZIUM | io.debezium.connector.postgresql.YugabyteDBConnector
            OTHER          | SqlServerConnector
            OTHER          | com.example.PostgresConnector
            OTHER          | com.example.SmtpSinkConnector
            OTHER          | io.effectivelyonce.jdbc.DedupeJdbcSink
            OTHER          | dedupejdbcsink
            OTHER          | ${env:CLASS}
            OTHER          | ''
            """)
    void tellsSimilarNamesApart(ConnectorKind kind, String className) {
        assertThat(kindOf(className)).isEqualTo(kind);
    }

    @Test
    void findsServicesOfOurSinksOnly() {
        assertThat(ConnectorKind.values())
                .filteredOn(kind -> kind.sink().isPresent())
                .containsExactly(
                        ConnectorKind.JDBC_SINK,
                        ConnectorKind.ELASTICSEARCH_SINK,
                        ConnectorKind.HTTP_SINK,
                        ConnectorKind.SMTP_SINK);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JDBC_SINK | dedupe.table.name       | processed_events
            JDBC_SINK | dedupe.table.create     | true
            JDBC_SINK | event.id.from           | header.id
            JDBC_SINK | connection.url          | ''
            JDBC_SINK | connection.password     | ''
            JDBC_SINK | delivery.table          | ''
            HTTP_SINK | record.retry.timeout.ms | -1
            OTHER     | dedupe.table.name       | ''
            """)
    void takesDefaultFromDefinitions(ConnectorKind kind, String option, String value) {
        assertThat(kind.defaultOf(option)).isEqualTo(value);
    }

    private static ConnectorKind kindOf(String className) {
        return new Connector(Map.of("connector.class", className), Optional.empty()).kind();
    }
}
