package io.effectivelyonce.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the refusals of the shell functions. A single broker can't have a partition without a leader, so Kafka's script
 * and the worker are replaced here; the pages' own tests run the functions on servers.
 */
class ShellFunctionsIT {
    private static final Path FUNCTIONS =
            Path.of(System.getProperty("project.root"), "cli/src/main/sh/effectively-once-functions.sh");

    /** Kafka's script leaves out partition 1 if it is called with as many arguments as FAILING says. */
    private static final String SERVERS = """
            set -euo pipefail
            source "$0"
            KAFKA=broker
            connect() { if [ "$1" = GET ]; then echo "$CONFIG"; else jq -c '[.offsets[].offset[]]' <<<"$3"; fi; }
            kafka-get-offsets.sh() {
              echo 'WARN a message of the client' >&2
              echo "orders:0:$((20 - $#))"
              if [ $# = "$FAILING" ]; then echo 'Skip getting offsets for topic-partition orders:1' >&2
              else echo "orders:1:$((30 - $#))"; fi
            }
            """;

    /** Prints the configuration that the function would give the worker. */
    private static final String RENAME = "connect() { echo \"${3-$CONFIG}\"; }; set_generation sink v2";

    /** Reports each request to a server on descriptor 3, and lets the one with the number FAILING fail. */
    private static final String REQUESTS = """
            set +eu +o pipefail
            OLD_CONNECT=old OLD_KAFKA=old CONNECT=new SOURCES='a b' SINKS='c d' TOPICS=orders
            answer='{"offsets": [{"offset": {"lsn_commit": 1}}]}'
            echo "$answer" | tee a.config a.offsets >b.offsets
            : >requests
            request() { echo request | tee -a requests >&3; [ $(wc -l <requests) != "$FAILING" ]; }
            for name in connect config_of stop_connector await_status begin_at set_generation create_stopped; do
              eval "$name"'() { request && echo "$answer"; }'
            done
            psql() { request && echo t; }
            connector_path() { :; }
            sleep() { :; }
            """;

    @BeforeAll
    static void requireJq() throws Exception {
        Prerequisites.require(
                new ProcessBuilder("sh", "-c", "command -v jq").start().waitFor() == 0, "jq is not installed");
    }

    @Test
    void beginsAtTimeOrEnd() throws Exception {
        assertThat(run("FAILING=0 begin_at sink 2026-12-01", "{'topics': 'orders'}"))
                .endsWith("[14,24]\nexit 0");
        assertThat(run("FAILING=0 begin_at sink end", "{'topics': 'orders'}")).endsWith("[16,26]\nexit 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void movesNothingIfAPartitionIsLeftOut(int arguments) throws Exception {
        assertThat(run("FAILING=" + arguments + " begin_at sink 2026-12-01", "{'topics': 'orders'}"))
                .contains("orders:1", "No offset of sink was changed")
                .doesNotContain("[")
                .endsWith("exit 1");
    }

    @Test
    void refusesReplayIntoDataStream() throws Exception {
        assertThat(checkReplay("'write.method': 'create', 'accept.risks': 'replaced-nulls, rollover-duplicates'"))
                .contains("effectively-once replay")
                .endsWith("exit 1");
        assertThat(checkReplay("'write.method': 'create'")).isEqualTo("exit 0");
    }

    private static String checkReplay(String options) throws Exception {
        return run("check_replay sink", "{'connector.class': 'VersionedElasticsearchSinkConnector', " + options + "}");
    }

    @Test
    void renamesEveryIndex() throws Exception {
        String sink = "{'connector.class': 'VersionedElasticsearchSinkConnector', %s}";

        assertThat(run(RENAME, sink.formatted("'topic.index.map': 'a:one, b:two-v2'")))
                .contains("a:one-v2,b:two-v2", "${topic}-v2", "b:two-v2 keeps its name")
                .endsWith("exit 0");
        assertThat(run(RENAME, sink.formatted("'data.stream.type': 'logs'")))
                .contains("\"data.stream.namespace\": \"${topic}-v2\"")
                .doesNotContain("index.name.format");
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic.to.external.resource.mapping", "topic.to.existing.resource.mapping"})
    void renamesIndicesOfConfluentsOptions(String option) throws Exception {
        assertThat(run(RENAME, "{'connector.class': 'VersionedElasticsearchSinkConnector', '" + option + "': 'a:one'}"))
                .contains("a:one-v2");
    }

    @Test
    void warnsOfSecretsThatItCannotSee() throws Exception {
        String sink = "{'connector.class': 'IdempotentHttpSinkConnector', 'credentials.file': 'secrets'%s}";

        assertThat(run(RENAME, sink.formatted("")))
                .contains("set a new idempotency.key.prefix yourself")
                .endsWith("exit 0");
        assertThat(run(RENAME, sink.formatted(", 'idempotency.key.header': 'Key'")))
                .contains("key-v2")
                .doesNotContain("Warning");
    }

    @Test
    void encodesNameOfConnector() throws Exception {
        String requests = """
                source "$0"
                CONNECT=worker
                curl() { echo "${*: -1}" >&2; echo '{"connector.class": "DedupeJdbcSink"} 200'; }
                check_replay 'orders#2?a b'
                connect PUT '/connectors/Orders EU#2/restart?includeTasks=true'
                connect DELETE '/connectors/orders?2/offsets'
                """;

        assertThat(run(requests, "{}").lines())
                .containsExactly(
                        "worker/connectors/orders%232%3Fa%20b/config",
                        "worker/connectors/Orders%20EU%232/restart?includeTasks=true",
                        "worker/connectors/orders%3F2/offsets",
                        "exit 0");
    }

    @Test
    void setsGivenOffsets() throws Exception {
        assertThat(run("set_offsets sink orders:0:7 orders:1:9", "{}")).isEqualTo("[7,9]\nexit 0");
        // Connect would take a null for the deletion of the offset.
        assertThat(run("set_offsets sink orders:7", "{}")).contains("no offset").doesNotEndWith("exit 0");
    }

    @Test
    void addsOptionsToMirror() throws Exception {
        String mirror = """
                connect() { echo "${3-}"; }
                OLD_KAFKA=old TOPICS=orders
                start_mirror <(echo "$CONFIG")""";

        assertThat(run(mirror, "{'source.cluster.security.protocol': 'SSL', 'key.converter': 'StringConverter'}"))
                .contains("\"source.cluster.security.protocol\": \"SSL\"", "ByteArrayConverter")
                .doesNotContain("StringConverter")
                .endsWith("exit 0");
    }

    @Test
    void savesConfigsForTheirOwnerOnly(@TempDir Path folder) throws Exception {
        String save = """
                cd '%s'
                OLD_CONNECT=old OLD_KAFKA=old CONNECT=new SOURCES=existing SINKS=created TOPICS=orders
                umask 022
                touch existing.config
                save_configs
                umask""".formatted(folder);

        assertThat(run(save, "{'connector.class': 'DedupeJdbcSink', 'connection.password': 'secret'}"))
                .isEqualTo("0022\nexit 0");
        for (String file : List.of("existing.config", "created.config", "move.env")) {
            assertThat(Files.getPosixFilePermissions(folder.resolve(file)))
                    .as(file)
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resume_connectors a b",
                "reset_offsets a b",
                "begin_anew end v2 a b",
                "sort_snapshot a public.outbox version",
                "start_snapshot a slot psql shop",
                "drain_slot a slot psql shop",
                "resume_on_new_slot a",
                "start_mirror",
                "save_configs",
                "stop_old_sources",
                "create_connectors",
                "move_connectors",
                "recover_schema_history a"
            })
    void endsAtFailedRequest(String step, @TempDir Path folder) throws Exception {
        String command = "cd '" + folder + "'\n" + REQUESTS + step + " 3>&1 >/dev/null || echo failed";
        String complete = run("FAILING=0\n" + command, "{}");
        assertThat(complete).matches("(request\n)+exit 0");

        for (int failing = 1; failing < complete.lines().count(); failing++) {
            assertThat(run("FAILING=" + failing + "\n" + command, "{}"))
                    .isEqualTo("request\n".repeat(failing) + "failed\nexit 0");
        }
    }

    private static String run(String command, String config) throws Exception {
        ProcessBuilder bash =
                new ProcessBuilder("bash", "-c", SERVERS + command, FUNCTIONS.toString()).redirectErrorStream(true);
        bash.environment().put("CONFIG", config.replace('\'', '"'));
        Process shell = bash.start();
        return new String(shell.getInputStream().readAllBytes(), UTF_8) + "exit " + shell.waitFor();
    }
}
