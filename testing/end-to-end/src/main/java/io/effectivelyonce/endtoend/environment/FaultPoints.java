package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.endtoend.proxy.DatabaseProxy;
import io.effectivelyonce.endtoend.proxy.HttpProxy;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.database.Standby;
import io.effectivelyonce.localstack.mail.Mailpit;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;

/**
 * The places where a fault run interferes with the servers that its sinks write to: proxies, a separate database role,
 * and an index behind an alias.
 */
public final class FaultPoints implements AutoCloseable {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

    private final PostgresServer businessServer;
    private final Database business;
    private final DatabaseProxy databaseProxy;
    private final HttpProxy searchProxy;
    private final SinkLogin sinkLogin;
    private final ProductIndex index;
    private final HangingTransactions transactions;
    private final Optional<SmtpServer> smtp;
    private volatile boolean businessFailsOver;

    FaultPoints(Pipeline pipeline, Admin admin) throws SQLException, IOException {
        businessServer = pipeline.businessServer();
        business = pipeline.business();
        business.run(MovementsTable.DDL, MovementsTable.TRIGGER, WalletTables.DDL);
        UnknownRequests.create(pipeline);
        index = new ProductIndex(pipeline.search());
        index.create();
        sinkLogin = new SinkLogin(businessServer, business, pipeline.stack().folder());
        databaseProxy = new DatabaseProxy(businessServer.port());
        searchProxy = HttpProxy.ofElasticsearch(pipeline.stack().elasticsearch().url());
        transactions = new HangingTransactions(admin, FaultRunServers.HANGING).watched(BETWEEN_LOOKS);
        smtp = Mailpit.isAvailable()
                ? Optional.of(new SmtpServer(pipeline.stack().folder(), business))
                : Optional.empty();
    }

    /** The server of the SMTP sink, which only a machine that can get Mailpit has. */
    public SmtpServer smtp() {
        return smtp.orElseThrow(() -> new IllegalStateException(Mailpit.MISSING));
    }

    /** The proxy between the JDBC sinks and the business database. */
    public DatabaseProxy databaseProxy() {
        return databaseProxy;
    }

    /** The proxy between the sink of products and the search server. */
    public HttpProxy searchProxy() {
        return searchProxy;
    }

    /** The index of products. */
    public ProductIndex index() {
        return index;
    }

    /** The database role of the sink of business tables. */
    public SinkLogin sinkLogin() {
        return sinkLogin;
    }

    /** Shuts the business database down immediately, without a checkpoint, so that it recovers at its next start. */
    public void stopDatabaseImmediately() {
        businessServer.stopImmediately();
    }

    /** Starts a standby of the business database, for a failover. */
    public Standby startBusinessStandby() throws SQLException, IOException {
        businessFailsOver = true;
        return businessServer.startStandby("standby-business");
    }

    /** Whether the business database has failed over, after which its outbox may be published again. */
    public boolean hasBusinessFailedOver() {
        return businessFailsOver;
    }

    /** Alters the tables that the JDBC sinks write to, each statement in its own transaction. */
    public void alter(String... statements) {
        try {
            business.run(statements);
        } catch (SQLException e) {
            throw new IllegalStateException("The business tables could not be altered", e);
        }
    }

    /**
     * Enables or disables the trigger that keeps the events of the sink of business tables from sharing a transaction.
     */
    public void separateEvents(boolean enabled) {
        alter("alter table movements " + (enabled ? "enable" : "disable") + " trigger one_order");
    }

    /** How many hanging transactions of the broker were aborted. */
    public int abortedTransactions() {
        return transactions.aborted();
    }

    @Override
    public void close() {
        transactions.close();
        databaseProxy.close();
        searchProxy.close();
        smtp.ifPresent(SmtpServer::close);
    }
}
