package io.effectivelyonce.cli.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkDatabase;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.NamedLock;
import io.effectivelyonce.postgres.AdvisoryLock;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Asks the servers whether a file names the running sink's index or database by another address, such as another host
 * name. Equal contents would prove nothing, because a copy has them too.
 */
record SameTargetProof(Sink file, Sink deployed) {
    private static final String SUBJECT = "the other address";

    /** Returns false also if a server doesn't answer, and for a service or a mail server, which can't be asked. */
    boolean holds() {
        return file.check(SUBJECT, () -> haveSameIndices() || haveSameTables(), false);
    }

    /**
     * Returns whether both use one table of event ids, whatever their targets. The file's sink must have such a table.
     */
    boolean holdsForClaims() {
        return file.check(SUBJECT, this::haveSameClaims, false);
    }

    private boolean haveSameIndices() {
        if (!file.writesIndex()) {
            return false;
        }
        List<String> topics = file.topics();
        return !topics.isEmpty() && topics.stream().allMatch(this::haveSameIndices);
    }

    private boolean haveSameIndices(String topic) {
        Optional<Map<String, Object>> uuids = indexUuids(file, topic).filter(found -> !found.isEmpty());
        return uuids.isPresent() && uuids.equals(indexUuids(deployed, topic));
    }

    /** An index gets a new UUID when it is cloned or restored. */
    private static Optional<Map<String, Object>> indexUuids(Sink sink, String topic) {
        return sink.targetOf(topic)
                .map(name -> "/" + URLEncoder.encode(name.get(0), UTF_8) + "/_settings/index.uuid")
                .flatMap(path -> sink.inspector().cluster().flatMap(server -> server.ask("GET", path, "")));
    }

    private boolean haveSameTables() {
        return file.connector().kind() == ConnectorKind.JDBC_SINK
                && file.tablesAddress().hasSameName(deployed.tablesAddress())
                && haveSameClaims();
    }

    private boolean haveSameClaims() {
        return file.connector().kind() == deployed.connector().kind()
                && file.claimsAddress().hasSameName(deployed.claimsAddress())
                && shareLocks(SinkDatabase.login(file), SinkDatabase.login(deployed));
    }

    /** Only sessions of the same database see each other's locks. The lock has a random name, so it delays nobody. */
    private static boolean shareLocks(ConnectionConfig first, ConnectionConfig second) {
        if (first.kind() != second.kind()) {
            return false;
        }
        TableName name = new TableName(
                List.of(UUID.randomUUID().toString()), first.database().identifiers());
        AtomicBoolean isHeld = new AtomicBoolean();
        try (Connection holder = ConnectionFactory.connect(first.within(ServerCheck.STEP_SECONDS));
                Connection other = ConnectionFactory.connect(second.within(ServerCheck.STEP_SECONDS))) {
            tryLocked(first.kind(), holder, name, () -> isHeld.set(!tryLocked(first.kind(), other, name, () -> {})));
            return isHeld.get();
        } catch (SQLException e) {
            throw new CommandException("a database can't be asked (SQLSTATE " + e.getSQLState() + ")");
        }
    }

    /** Returns whether the lock was free, and the work has run. */
    private static boolean tryLocked(DatabaseKind kind, Connection connection, TableName name, Sql.Work work)
            throws SQLException {
        return kind == DatabaseKind.POSTGRES
                ? new AdvisoryLock(name).tryRun(connection, work)
                : new NamedLock(name).tryRun(connection, work);
    }
}
