package io.effectivelyonce.jdbc.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.DebianPackage;
import io.effectivelyonce.localstack.server.Ports;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** MariaDB as a Galera cluster of one node, which refuses what larger ones refuse. */
class GaleraIT {
    @RegisterExtension
    static final MySqlExtension db = new MySqlExtension(
            MySqlVersion.MARIADB,
            settings -> settings.set("wsrep_on", "ON")
                    .set("wsrep_provider", provider())
                    .set("wsrep_cluster_address", "gcomm://")
                    .set("wsrep_node_address", "127.0.0.1")
                    .set("wsrep_provider_options", "gcache.size=8M;gmcast.listen_addr=tcp://127.0.0.1:" + Ports.free())
                    .set("innodb_autoinc_lock_mode", 2));

    private static Path provider() {
        Optional<DebianPackage> galera = DebianPackage.named("galera-4");
        Prerequisites.require(galera.isPresent(), "Debian's tools could not download galera-4");
        return galera.orElseThrow().program("usr/lib/galera/libgalera_smm.so");
    }

    @Test
    void validationRefusesACallAndTheFunctionThatItAdvisesWorks() {
        db.run("CREATE TABLE t (id serial, n int); CREATE PROCEDURE p(v int) INSERT INTO t (n) VALUES (v);"
                + " CREATE FUNCTION f(v int) RETURNS int DETERMINISTIC BEGIN CALL p(v); RETURN 0; END");
        JdbcSinkProperties setup = JdbcSinkProperties.oneStatement(db);
        assertThat(setup.set("statements.one.sql", "CALL p(:amount)").problems().toString())
                .contains("Galera", "stored function");
        assertThat(setup.set("statements.one.sql", "SELECT f(:amount)").problems())
                .isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            task.write(SinkRecords.payment(0, SinkRecords.id(0), 7), SinkRecords.payment(1, SinkRecords.id(0), 7));
        }
        assertThat(db.rows("SELECT n FROM t")).containsExactly("7");
    }

    @Test
    void aTableIsCreatedAndFollowed() {
        SourceRows orders = new SourceRows("orders");
        try (SinkTaskHarness task =
                SourceRows.sink(db, "orders").set("auto.create", "true").start()) {
            task.write(
                    orders.event("tables.orders.Value", 1, "id", 1, "n", 1),
                    orders.event("tables.orders.Value", 2, "id", 2, "n", 2));
            task.write(orders.delete(1));
        }
        assertThat(db.rows("SELECT n FROM orders")).containsExactly("2");
    }
}
