package io.effectivelyonce.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.ReadCommitted;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the warnings and refusals of a sink with statements that need no database. */
class StatementWarningsTest {
    private static String logOf(String scheme, Map<String, String> options) {
        return LogCapture.during(() -> problemsOf(scheme, options));
    }

    private static String problemsOf(String scheme, Map<String, String> options) {
        Map<String, String> config = new HashMap<>(options);
        config.put("name", "orders");
        config.put("dedupe.consumer", "orders");
        config.put("connection.url", "jdbc:" + scheme + "://localhost/shop");
        config.put("connection.validate", "false");
        return new DedupeJdbcSinkConnector()
                .validate(ReadCommitted.addedTo(config)).configValues().stream()
                        .flatMap(value -> value.errorMessages().stream())
                        .toList()
                        .toString();
    }

    private static Map<String, String> updateTo(String value) {
        String sql = "update t set a = " + value.replace("\\n", "\n");
        return new HashMap<>(Map.of("statements", "one", "statements.one.sql", sql, "statements.one.rows", "any"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '!', textBlock = """
            true  # true  # topic,partition,offset # crm.public.(.*) # $1
            true  # true  # topic,partition,offset # crm.public.paid # paid
            false # true  # topic,partition,offset # .*              # paid
            false # true  # topic,partition,offset # ''              # ''
            false # true  # header.id              # crm.public.(.*) # $1
            false # false # topic,partition,offset # crm.public.(.*) # $1
            """)
    void refusesRedriveThatChangesIds(boolean isRefused, String redrive, String id, String regex, String replacement) {
        Map<String, String> options = new HashMap<>(Map.of(
                "topics", "dead",
                "statements", "one",
                "statements.one.sql", "insert into paid values (:id)",
                "redrive.dead.letters", redrive,
                "event.id.from", id));
        if (!regex.isEmpty()) {
            options.put("transforms", "route");
            options.put("transforms.route.type", "org.apache.kafka.connect.transforms.RegexRouter");
            options.put("transforms.route.regex", regex);
            options.put("transforms.route.replacement", replacement);
        }
        String problems = problemsOf("postgresql", options);
        assertThat(problems.contains("different IDs than in the first connector"))
                .as(problems)
                .isEqualTo(isRefused);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            postgresql | '${key}'                    | :key
            postgresql | '{{no}}'::uuid              | :value.no
            postgresql | '#{no}'                     | :value.no
            postgresql | 'Order ${value.no}'         | :value.no
            mysql      | #{note,jdbcType=VARCHAR}\\n 1 | :value.note
            mysql      | @no                         | :value.no
            postgresql | replace(a, 'x', '{{no}}')   | :value.no
            postgresql | concat(replace(a, 'x', ''), '{{no}}') | :value.no
            """)
    void refusesUnfilledPlaceholderUnlessAccepted(String scheme, String value, String right) {
        Map<String, String> options = updateTo(value);
        assertThat(problemsOf(scheme, options)).contains("write " + right, "add literal-placeholders");

        options.put("accept.risks", "literal-placeholders");
        assertThat(problemsOf(scheme, options)).doesNotContain("statements.one");
        assertThat(logOf(scheme, options)).doesNotContain("for a value from the record");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            postgresql | 'Dear {{name}}'
            postgresql | '{{admin}}'::text[]
            postgresql | replace(replace(body, '{{name}}', :name), '${total}', :total)
            postgresql | jsonb_path_query_first(a, '$.b ? (@ > $value.min)', :limits)
            postgresql | @balance
            mysql      | @@session.time_zone
            mysql      | (@n := coalesce(@n, 0) + 1)
            mysql      | 'a,@b'
            mysql      | :note -- was #{note}\\n + 1
            """)
    void acceptsTextThatOnlyResemblesPlaceholder(String scheme, String value) {
        assertThat(problemsOf(scheme, updateTo(value))).doesNotContain("statements.one");
    }

    @Test
    void acceptsVariableThatDriverSets() {
        Map<String, String> options = updateTo("@tenant");
        options.put("connection.sessionVariables", "@tenant=7");
        assertThat(problemsOf("mysql", options)).doesNotContain("statements.one");
    }

    @Test
    void refusesForeignPlaceholderInTableName() {
        assertThat(problemsOf("postgresql", Map.of("table.name.format", "copy_{topic}")))
                .contains("add literal-placeholders");
    }

    @ParameterizedTest
    @CsvSource({
        "mysql, auto, row_count(), id, true",
        "mysql, auto, @total, id, true",
        "mysql, auto, @@session.time_zone, id, false",
        "mysql, auto, @@identity, id, true",
        "mysql, auto, @@session.last_insert_id, id, true",
        "mysql, always, row_count(), id, false",
        "mysql, auto, row_count(), '', false",
        "mysql, auto, now(), id, false",
        "postgresql, never, lastval(), id, true",
        "postgresql, auto, lastval(), id, false"
    })
    void refusesSessionStateAfterSortedStatement(
            String scheme, String perEvent, String read, String orderBy, boolean isRefused) {
        String problems = problemsOf(
                scheme,
                Map.of(
                        "transaction.per.event",
                        perEvent,
                        "statements",
                        "take,note",
                        "statements.take.sql",
                        "update stock set n = n - 1 where id = :id",
                        "statements.take.rows",
                        "any",
                        "statements.take.order.by",
                        orderBy.isEmpty() ? "" : "value." + orderBy,
                        "statements.note.sql",
                        "insert into notes values (" + read + ")"));
        assertThat(problems.contains("remove statements.take.order.by"))
                .as(problems)
                .isEqualTo(isRefused);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | update stock set n = n - 1 where id = :id
            false | delete from stock where id = :id
            true  | update stock set n = last_insert_id(n + 1) where id = :id
            true  | insert into stock (sku) values (:id)
            """)
    void refusesLastInsertIdOnlyIfSortedStatementCanSetIt(boolean isRefused, String sorted) {
        String problems = problemsOf(
                "mysql",
                Map.of(
                        "statements", "take,head,line",
                        "statements.take.sql", sorted,
                        "statements.take.rows", "any",
                        "statements.take.order.by", "value.id",
                        "statements.head.sql", "insert into orders (customer) values (:customer)",
                        "statements.line.sql", "insert into order_lines values (last_insert_id(), :id)"));
        assertThat(problems.contains("remove statements.take.order.by"))
                .as(problems)
                .isEqualTo(isRefused);
    }
}
