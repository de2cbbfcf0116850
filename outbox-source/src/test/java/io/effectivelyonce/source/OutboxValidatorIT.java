package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.PostgresExtension;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutboxValidatorIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(SourceHarness.TABLE);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            table.name           | missing  | no such table
            order.column         | seq      | name one of id, aggregate_id
            published.column     | type     | must be a boolean or a timestamp
            published.column     | ''       | published.retention.ms=0
            published.colum      | x        | did you mean
            connection.password  | wrong    | refused
            connection.sslmod    | require  | no such property
            errors.tolerance     | all      | quarantine
            transaction.boundary | interval | poll
            """)
    void aProblemIsReportedForItsOption(String option, String value, String message) {
        assertThat(problems(option, value).get(option)).contains(message);
    }

    @Test
    void theRecommendedStatementsRunAndEndTheAdvice() {
        assertThat(advice()).hasSize(2).first().satisfies(postgres::run);
        postgres.run("alter table outbox_event alter seq set cache 50");
        String[] options = {"order.column", "seq", "published.retention.ms", "1000"};
        assertThat(advice(options)).hasSize(3).allSatisfy(postgres::run);

        assertThat(advice(options)).isEmpty();
    }

    @Test
    void aRestrictedRoleLearnsWhatItLacksAndThenPublishes() throws Exception {
        postgres.run("create role app login password 'app'; grant select on outbox_event to app;"
                + " revoke create on schema public from public; insert into outbox_event (type) values ('a')");
        String[] role = {"connection.user", "app", "connection.password", "app"};
        assertThat(tableProblem(role)).contains("permission denied");
        postgres.run("grant update (published_at) on outbox_event to app");
        postgres.run(tableProblem(role).replaceFirst(".*create it with: ", ""));
        assertThat(tableProblem(role)).contains("SELECT, INSERT and DELETE");
        postgres.run("grant select, insert, delete on outbox_source_owners, outbox_source_batches to app");
        try (SourceHarness source = new SourceHarness(SourceHarness.config(postgres, role), Map.of())) {
            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(problems(role)).isEmpty();
        assertThat(tableProblem("name", "second")).contains("connector relay publishes");
        postgres.run("alter table outbox_event enable row level security");
        assertThat(tableProblem(role)).contains("BYPASSRLS");
    }

    @Test
    void aTableWhoseRowsWouldNotBecomeEventsIsRefused() {
        String router = "io.effectivelyonce.outbox.OutboxEventRouter";
        assertThat(tableProblem("transforms", "")).contains(router);
        assertThat(tableProblem("transforms.outbox.type", router)).contains("table.field.event.key", "aggregate_id");
        postgres.run(
                "alter table outbox_event add aggregateid text, add aggregatetype text, alter payload type oid using 0");
        assertThat(tableProblem("transforms.outbox.type", router)).contains("@Lob");
        postgres.run("alter table outbox_event drop constraint outbox_event_pkey");
        assertThat(tableProblem()).contains("no primary key");
    }

    private static List<String> advice(String... options) {
        return new PollingOutboxSourceConnector()
                .validate(SourceHarness.config(postgres, options)).configValues().stream()
                        .flatMap(value -> value.recommendedValues().stream())
                        .flatMap(text -> Pattern.compile("Run: (.+?)(, which|$)")
                                .matcher(text.toString())
                                .results())
                        .map(found -> found.group(1))
                        .toList();
    }

    private static String tableProblem(String... options) {
        return problems(options).get("table.name");
    }

    private static Map<String, String> problems(String... options) {
        return new PollingOutboxSourceConnector()
                .validate(SourceHarness.config(postgres, options)).configValues().stream()
                        .filter(value -> !value.errorMessages().isEmpty())
                        .collect(
                                Collectors.toMap(ConfigValue::name, value -> String.join("; ", value.errorMessages())));
    }
}
