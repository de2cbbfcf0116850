package io.effectivelyonce.http.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.TestConnectors;
import io.effectivelyonce.sink.testing.ReservedPort;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Validation checks with a real database whether requests can be recorded there. */
abstract class AbstractTableValidationIT {
    private final TestTable table;

    AbstractTableValidationIT(TestTable table) {
        this.table = table;
    }

    private Map<String, String> problems(String key, String value) {
        try (Receiver receiver = Receiver.start()) {
            Map<String, String> config = new HashMap<>(table.options("fail"));
            config.put("topics", "mails");
            config.put("http.api.url", receiver.url());
            config.put(key, value);
            Map<String, String> problems = new TreeMap<>();
            TestConnectors.withLongTimeout().validate(config).configValues().stream()
                    .filter(option -> !option.errorMessages().isEmpty())
                    .forEach(option -> problems.put(option.name(), String.join("; ", option.errorMessages())));
            assertThat(receiver.done()).isEmpty();
            return problems;
        }
    }

    @Test
    void aTableThatCanBeCreatedIsNoProblem() {
        assertThat(problems("delivery.table.create", "true")).isEmpty();
    }

    @Test
    void aMissingTableIsReportedWithItsDefinition() {
        assertThat(problems("delivery.table.create", "false"))
                .containsOnlyKeys("delivery.table")
                .hasEntrySatisfying(
                        "delivery.table", problem -> assertThat(problem).contains("create it with: CREATE TABLE"));
    }

    @Test
    void anUnreachableDatabaseIsAProblemOfItsOption() throws IOException {
        try (ReservedPort none = new ReservedPort()) {
            String url = table.url(none.number());
            assertThat(problems("delivery.connection.url", url)).containsOnlyKeys("delivery.connection.url");
        }
        assertThat(problems("delivery.connection.user", "nobody")).containsOnlyKeys("delivery.connection.user");
    }
}
