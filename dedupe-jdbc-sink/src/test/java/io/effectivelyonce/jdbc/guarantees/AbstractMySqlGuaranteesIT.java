package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlHandlersIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlKeysIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlLocksIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlMessagesIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlParametersIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlSchemasIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlServerIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlStatementsIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlTablesIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlTransactionsIT;
import io.effectivelyonce.jdbc.guarantees.mysql.AbstractMySqlValuesIT;
import org.junit.jupiter.api.Nested;

/** Adds the ways in which MySQL and MariaDB could break the guarantees. */
abstract class AbstractMySqlGuaranteesIT extends AbstractGuaranteesIT {
    @Nested
    class MySqlTransactions extends AbstractMySqlTransactionsIT {
        MySqlTransactions() {
            super(server());
        }
    }

    @Nested
    class MySqlHandlers extends AbstractMySqlHandlersIT {
        MySqlHandlers() {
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
    class MySqlParameters extends AbstractMySqlParametersIT {
        MySqlParameters() {
            super(server());
        }
    }

    @Nested
    class MySqlMessages extends AbstractMySqlMessagesIT {
        MySqlMessages() {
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

    @Nested
    class MySqlKeys extends AbstractMySqlKeysIT {
        MySqlKeys() {
            super(server());
        }
    }

    @Nested
    class MySqlLocks extends AbstractMySqlLocksIT {
        MySqlLocks() {
            super(server());
        }
    }

    @Nested
    class MySqlValues extends AbstractMySqlValuesIT {
        MySqlValues() {
            super(server());
        }
    }

    @Nested
    class MySqlSchemas extends AbstractMySqlSchemasIT {
        MySqlSchemas() {
            super(server());
        }
    }
}
