package io.effectivelyonce.jdbc.guarantees;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Adds the ways in which MySQL and MariaDB could break the guarantees. */
abstract class AbstractMySqlGuaranteesIT extends AbstractGuaranteesIT {
    @Nested
    class MySqlTransactions extends AbstractMySqlTransactionsIT {
        MySqlTransactions() {
            super(server());
        }
    }

    @Nested
    class MySqlStatements extends AbstractMySqlStatementsIT {
        MySqlStatements() {
            super(server());
        }
    }

    @Nested
    class MySqlTables extends AbstractMySqlTablesIT {
        MySqlTables() {
            super(server());
        }
    }

    @Nested
    class MySqlServer extends AbstractMySqlServerIT {
        MySqlServer() {
            super(server());
        }
    }

    /** A transaction has several times as many messages as with PostgreSQL. */
    @Nested
    @Tag("slow")
    class CrashPoints extends AbstractCrashPointsIT {
        CrashPoints() {
            super(server());
        }
    }
}
