package io.effectivelyonce.http.integration;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.table.SameRules;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTableHasTheRulesThatTheSimulationChecks(boolean resendsRejected) throws DatabaseException {
        Map<String, String> options = table.options("fail");
        options.put("http.api.url", "http://receiver.invalid");
        options.put("delivery.resend.rejected", Boolean.toString(resendsRejected));

        new SameRules(new HttpSinkConfig(options), Long.getLong("seed", 22)).check();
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
