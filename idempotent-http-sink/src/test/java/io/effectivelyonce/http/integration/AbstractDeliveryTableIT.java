package io.effectivelyonce.http.integration;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;

/** What the delivery table guarantees on every database. Each server has a subclass, which adds the longer parts with its own tags. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class AbstractDeliveryTableIT {
    final TestTable table;

    AbstractDeliveryTableIT(TestTable table) {
        this.table = table;
    }

    @BeforeAll
    void startServer() {
        table.database().start();
    }

    @BeforeEach
    void createDatabase() {
        table.database().newDatabase();
    }

    @AfterAll
    void stopServer() {
        table.database().close();
    }

    @Nested
    class Recording extends AbstractRecordingIT {
        Recording() {
            super(table);
        }
    }

    @Nested
    class TableValidation extends AbstractTableValidationIT {
        TableValidation() {
            super(table);
        }
    }
}
