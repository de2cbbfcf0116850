package io.effectivelyonce.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the options that choose events work together. */
class EventSelectionTest {
    private static final String STATEMENT =
            "statements=fare;statements.fare.sql=select 1;statements.fare.when.in=Paid;";
    private static final String TABLE = "pk.mode=record_key;delete.enabled=true;";

    @ParameterizedTest
    @CsvSource({
        "when.from=header.kind, , Paid, true",
        "when.from=header.kind, , Rated, false",
        "when.from=header.kind, Paid, eu, true",
        "when.from=header.kind, Rated, Paid, false",
        "when.from=header.kind;statements.fare.when.from=header.eventType;accept.risks=untyped-records, , Paid, false"
    })
    void fallsBackOnConnectorsSelector(String options, String eventType, String kind, boolean runs) {
        StatementConfig statement =
                JdbcSinkConfig.of(config(STATEMENT + options)).statements().get(0);
        SinkRecord record = SinkRecords.topic("orders")
                .header("eventType", eventType)
                .header("kind", kind)
                .value("");

        assertThat(statement.newMatcher(Reaction.REJECT).matches(record)).isEqualTo(runs);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                TABLE + "statements.fare.sql=select 1 | statements.fare.sql has no effect in table mode",
                STATEMENT + "when.in=Paid;behavior.on.unmatched=fail | behavior.on.unmatched has no effect",
                STATEMENT + "dedupe.consumer=${topic} | takes no placeholders"
            })
    void warnsOfIgnoredOption(String options, String warning) {
        assertThat(LogCapture.during(() -> assertThat(problems(options)).isEmpty()))
                .contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"when.from=value.type", "when.from=header.region;when.in=eu"})
    void acceptsSelectorWithoutWarning(String options) {
        assertThat(LogCapture.during(
                        () -> assertThat(problems(STATEMENT + options)).isEmpty()))
                .doesNotContain("no effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"when.in=Rated", "when.from=value.type;when.in=Paid;statements.fare.when.in=Paid,Erased"})
    void rejectsStatementWhoseTypeIsFilteredOut(String options) {
        assertThat(problems(STATEMENT + options)).singleElement().asString().contains("filters such records first");
    }

    @Test
    void acceptsDeleteTypeThatFilterLacks() {
        assertThat(LogCapture.during(() -> assertThat(problems(TABLE + "when.in=Paid;delete.when.in=Gone"))
                        .isEmpty()))
                .doesNotContain("no effect");
    }

    private static List<String> problems(String options) {
        return JdbcSinkOptions.INSTANCE
                .validate(ReadCommitted.addedTo(config(options)), props -> Map.of())
                .configValues()
                .stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    private static Map<String, String> config(String options) {
        Map<String, String> config =
                new HashMap<>(Map.of("dedupe.consumer", "fares", "connection.url", "jdbc:postgresql://localhost/shop"));
        Stream.of(options.split(";"))
                .map(option -> option.split("=", 2))
                .forEach(option -> config.put(option[0], option[1]));
        return config;
    }
}
