package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SinkTraitsTest {
    private static final Path SAMPLES = Path.of(System.getProperty("project.root"), "connect-configs");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | sink-business |                    |
            true  | sink-emails   |                    |
            true  | sink-smtp     |                    |
            false | sink-tables   |                    |
            false | sink-indices  |                    |
            false | sink-products |                    |
            false | sink-emails   | request.method     | put
            true  | sink-emails   | request.method     | PATCH
            false | sink-tables   | pk.mode            | record_value
            false | sink-tables   | insert.mode        | UPDATE
            true  | sink-tables   | insert.mode        | ''
            true  | sink-tables   | pk.mode            | kafka
            false | sink-products | document.id.from   | value.sku
            true  | sink-products | document.id.from   | header.id
            true  | sink-products | document.id.from   | topic, partition, offset
            true  | sink-products | key.ignore         | true
            true  | sink-products | write.method       | create
            true  | sink-products | index.write.method | CREATE
            """)
    void judgesSample(boolean needsEveryEvent, String sample, String option, String value) {
        Map<String, String> options = new HashMap<>(ConfigFiles.connector(SAMPLES.resolve(sample + ".json")));
        if (option != null) {
            options.put(option, value);
        }

        assertThat(needsEveryEvent(options)).isEqualTo(needsEveryEvent);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | insert into t values (:key, :n, :v) on conflict (k) do update set n = excluded.n, v=:v::int where t.v < excluded.v
            false | INSERT INTO t VALUES (:key, :n) ON DUPLICATE KEY UPDATE n = VALUES(n), at = now()
            false | update t set n = :value.n where k = :key
            false | delete from t where k = :key
            true  | insert into t values (:key, :n)
            true  | insert into t values (:key, :n) on conflict do nothing
            true  | insert into t values (:key, :n) on conflict (k) do update set n = excluded.n + t.n
            true  | insert into t values (:event.id, :n) on conflict (id) do update set n = excluded.n
            true  | update t set n = n + :n where k = :key
            true  | call pay(:key, :n)
            false | update t as o set n = :n where o.k = :key
            false | /* The newest wins. */ update t set n = :n -- not :event.id
            false | update t set n = cast(:n as numeric(9, 2)), at = :at::timestamp with time zone where k = :key
            false | update t set n = :n where k in (select k from u where v = :key) returning k
            false | insert into t select :key, :n on conflict (k) do update set n = excluded.n
            false | insert into t values (:key, :n) as fresh on duplicate key update n = fresh.n
            true  | update t as new set n = new.n + 1 where k = :key
            true  | update t set n = :n::int + n where k = :key
            true  | update t set n = next_of(:key)
            true  | insert into t values (:key, :n) -- on conflict (k) do update set n = 1
            true  | ${file:/absent:sql}
            """)
    void judgesStatement(boolean needsEveryEvent, String sql) {
        Map<String, String> options = Map.of(
                "connector.class", "DedupeJdbcSink",
                "statements", "remove, one",
                "statements.remove.sql", "delete from t where k = :key",
                "statements.one.sql", sql);

        assertThat(needsEveryEvent(options)).isEqualTo(needsEveryEvent);
    }

    private static boolean needsEveryEvent(Map<String, String> options) {
        return traits(options).needsEveryEvent();
    }

    private static SinkTraits traits(Map<String, String> options) {
        WorkerConfig unknown = new WorkerConfig(Optional.empty(), Map.of(), List.of());
        return new Settings(new Connector(options, Optional.empty()), unknown).traits();
    }
}
