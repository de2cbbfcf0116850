package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each case changes a sample that reads two topics. A name without a value removes the option, {@code merge} adds a
 * router that gives both topics one name, and {@code offsets} takes the event ids from offsets.
 */
class OffsetUsesTest {
    private static final Path SAMPLES = Path.of(System.getProperty("project.root"), "connect-configs");
    private static final List<String> TOPICS = List.of("eu.shop.orders", "us.mall.orders");

    private final Map<String, String> config = new HashMap<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sink-business | offsets; merge                                    | event.id.from
            sink-business | event.id.from=partition,offset                    | event.id.from
            sink-emails   | offsets; merge                                    | event.id.from
            sink-emails   | offsets; merge; delivery.table; delivery.consumer; delivery.connection.url; delivery.connection.user; delivery.connection.password | event.id.from
            sink-smtp     | offsets; merge                                    | event.id.from
            sink-tables   | merge                                             | version.from
            sink-tables   | table.name.format=orders                          | version.from
            sink-indices  | index.name.format=${topic.table}                  | version.from
            sink-indices  | index.name.format=orders-${timestamp.yyyy}        | version.from
            sink-indices  | topic.index.map=eu.shop.orders:a,us.mall.orders:a | version.from
            sink-indices  | document.id.from=topic,key; merge                 | version.from
            sink-indices  | document.id.from=topic,partition,offset; merge; behavior.on.null.values=ignore | document.id.from
            sink-indices  | document.id.from=partition,offset; behavior.on.null.values=ignore | document.id.from
            sink-indices  | document.id.from; version.from; key.ignore=true; merge; behavior.on.null.values=ignore | key.ignore
            """)
    void refusesCollisionButStartsTask(String sample, String changes, String option) {
        InspectorProvider sink = configure(sample, changes);

        assertThat(refused(sink)).containsExactly(option);
        assertThat(sink.options().collisions(config).among(TOPICS))
                .singleElement()
                .asString()
                .contains(option);
        assertThat(sink.options().collisions(config).areRefused(TOPICS)).isTrue();
        assertThatCode(() -> sink.options().parse(config)).doesNotThrowAnyException();
    }

    /** These sinks are right as long as the keys of their topics differ. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '!', textBlock = """
            sink-indices # index.name.format=${topic.table}; topics; topics.regex=.*orders
            sink-indices # index.name.format=orders; document.id.from=value.id; behavior.on.null.values=ignore
            sink-tables  # table.name.format=orders; topics; topics.regex=eu.shop.orders|us.mall.orders
            sink-tables  # merge; transforms.m.regex=.*; transforms.m.replacement=orders; topics; topics.regex=.*orders
            """)
    void onlyReportsSharedVersions(String sample, String changes) {
        InspectorProvider sink = configure(sample, changes);

        assertThat(refused(sink)).isEmpty();
        assertThat(sink.options().collisions(config).among(TOPICS))
                .singleElement()
                .asString()
                .contains("version.from");
        assertThat(sink.options().collisions(config).areRefused(TOPICS)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sink-business | offsets
            sink-business | merge
            sink-smtp     | offsets
            sink-emails   | offsets; merge; idempotency.key.header; idempotency.key.prefix; delivery.table; delivery.consumer; delivery.connection.url; delivery.connection.user; delivery.connection.password; accept.risks=repeated-requests
            sink-tables   | offsets
            sink-tables   | offsets; merge; version.from=header.version; header.converter=StringConverter
            sink-tables   | table.name.format=orders; pk.mode=kafka; delete.enabled
            sink-indices  | index.name.format=${topic}
            sink-indices  | index.name.format=${header.table}; header.converter=StringConverter
            sink-indices  | index.name.format=orders; topic.index.map=eu.shop.orders:a
            sink-indices  | document.id.from=topic,key
            sink-indices  | document.id.from; version.from; key.ignore=true; behavior.on.null.values=ignore
            sink-products | merge
            """)
    void acceptsSeparateTopics(String sample, String changes) {
        InspectorProvider sink = configure(sample, changes);

        assertThat(refused(sink)).isEmpty();
        assertThat(sink.options().collisions(config).among(TOPICS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sink-tables  | table.name.format=orders
            sink-tables  | table.name.format=${topic.table}
            sink-tables  | table.name.format=${topic.table}; connection.url=${env:UNSEEN}
            sink-tables  | table.name.format=${topic.table}; connection.url
            sink-indices | connection.url=${env:UNSEEN}
            """)
    void findsCollisionInTopicsOfPattern(String sample, String changes) {
        InspectorProvider sink = configure(sample, changes + "; topics; topics.regex=.*orders");

        assertThat(refused(sink)).doesNotContain("version.from");
        assertThat(sink.options().collisions(config).among(TOPICS)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sink-tables  | table.name.format=${value.a | table.name.format
            sink-indices | index.name.format=${value.a | index.name.format
            sink-indices | topic.index.map=a           | topic.index.map
            sink-smtp    | event.id.from=nothing.a     | event.id.from
            """)
    void toleratesInvalidOption(String sample, String changes, String option) {
        assertThat(refused(configure(sample, changes))).containsExactly(option);
    }

    private InspectorProvider configure(String sample, String changes) {
        config.putAll(ConfigFiles.connector(SAMPLES.resolve(sample + ".json")));
        config.replaceAll((name, value) -> value.replaceAll("\\$\\{env:\\w+_PORT}", "1")
                .replaceAll("\\$\\{env:\\w+_URL}", "https://localhost")
                .replaceAll("\\$\\{env:\\w+}", "localhost"));
        config.putAll(Map.of("connection.validate", "false", "topics", String.join(",", TOPICS)));
        String spelledOut = changes.replace("offsets", "event.id.from=topic,partition,offset")
                .replace(
                        "merge",
                        "transforms=m; transforms.m.type=org.apache.kafka.connect.transforms.RegexRouter;"
                                + " transforms.m.regex=.*[.](.*); transforms.m.replacement=$1");
        for (String change : spelledOut.split("; ", -1)) {
            String[] parts = change.split("=", 2);
            config.compute(parts[0], (name, before) -> parts.length == 2 ? parts[1] : null);
        }
        return new Connector(config, Optional.empty()).kind().sink().orElseThrow();
    }

    private List<String> refused(InspectorProvider sink) {
        return sink.connector().validate(config).configValues().stream()
                .filter(value -> !value.errorMessages().isEmpty())
                .map(ConfigValue::name)
                .toList();
    }
}
