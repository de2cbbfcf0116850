package io.effectivelyonce.jdbc;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.DatabaseHints;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetOptions;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.offsets.CheckpointPolicy;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Writes offsets that an operator sets or resets to the offsets table. Otherwise the tasks would rewind to the
 * previously stored offsets.
 */
final class OffsetAlteration {
    private static final int CONNECT_SECONDS = 5;

    private OffsetAlteration() {}

    /**
     * Changes the rows of these partitions in one transaction.
     *
     * @param offsets the offset to continue from; null if the operator resets the offset of the partition
     * @throws ConnectException if that is not possible; Connect then leaves Kafka's offsets as they are
     */
    static void alter(JdbcSinkConfig config, OffsetsConfig table, Map<TopicPartition, Long> offsets) {
        try (Connection connection =
                ConnectionFactory.connectThroughPooler(config.connection().within(CONNECT_SECONDS))) {
            connection.setAutoCommit(false);
            Dialect dialect = Dialects.of(config);
            dialect.limitWaits(connection);
            dialect.offsetsTable().orElseThrow().alter(connection, offsets, CheckpointPolicy.of(config));
            if (offsets.values().stream().allMatch(Objects::isNull)) {
                acceptEmptyClaimsTable(connection, dialect);
            }
            connection.commit();
        } catch (SQLException e) {
            DatabaseException error = SqlStateClassifier.beforeAnyRecord(
                    config.connection().kind(), "changing offsets table " + table.table(), e);
            throw new ConnectException(error.getMessage() + ". Kafka's offsets were not changed either; what to do: "
                    + DatabaseHints.BY_SQLSTATE.of(error) + ", then send the request again. " + OffsetOptions.MODE
                    + "=none changes them only in Kafka, but lost commits are then no longer detected");
        }
    }

    /** A reset of the offsets makes the sink a new one. Any other change keeps the proof that claims were lost. */
    private static void acceptEmptyClaimsTable(Connection connection, Dialect dialect) throws SQLException {
        if (dialect.claimsTable().isPresent()
                && OffsetsTable.tracesOfClaims(connection, dialect.offsetsTable())
                        .exist()
                && !dialect.claimsTable().get().hasRows(connection)) {
            dialect.offsetsTable().orElseThrow().removeClaimed(connection);
        }
    }

    /** Lets the sink start at an operator's offsets even if its tables are new. */
    static void prepareTables(JdbcSinkConfig config) {
        try (Connection connection =
                ConnectionFactory.connectThroughPooler(config.connection().within(CONNECT_SECONDS))) {
            Dialect dialect = Dialects.of(config);
            Optional<ClaimsTable> claims = dialect.claimsTable();
            Optional<OffsetsTable> offsets = dialect.offsetsTable();
            if (!OffsetsTable.traces(connection, offsets).exist()) {
                for (PluginTable table : Stream.<PluginTable>concat(claims.stream(), offsets.stream())
                        .toList()) {
                    table.create(connection);
                }
            }
        } catch (SQLException e) {
            throw new ConnectException(
                    SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "creating the sink's tables", e)
                            .getMessage());
        }
    }
}
