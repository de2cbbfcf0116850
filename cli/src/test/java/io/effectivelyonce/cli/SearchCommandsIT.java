package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SearchCommandsIT extends AbstractCommandIT {
    @Test
    void anIndexMovesWithItsVersionsAndTheOldOneStaysUntilItsRemovalIsAskedFor() throws Exception {
        searchSink();
        send("a", "{\"v\":5,\"title\":\"old\"}");
        send("a", "{\"v\":7,\"title\":\"new\"}");
        deploy();
        awaitStatus("idle");
        assertThat(run("preview NAME --json")
                        .exits(0)
                        .json()
                        .at("/effects/0/body")
                        .asText())
                .isEqualTo(get(name + "/_source/a"));
        String move = "move-index NAME --from NAME --to NAME-2";
        run(move).exits(0);
        assertThat(get(name + "-2")).contains("index_not_found");

        run(move + "x --remove-old --execute --changes "
                        + stack.file("{\"mappings\":{\"properties\":{\"title\":{\"type\":\"long\"}}}}"))
                .exits(3)
                .prints("0 of 1 documents");
        run(move + " --execute").exits(0).prints("copied: 1");
        send("b", "{\"v\":1}");
        awaitStatus("idle");

        assertThat(trace("--key a --key b")).containsExactly("superseded", "applied", "applied");
        assertThat(get(name + "/_doc/b")).contains("\"found\":false");
        run(move + " --remove-old --execute").exits(0);
        run(move + " --remove-old --execute").exits(0).prints("Nothing is left");
        assertThat(get(name + "/_doc/a")).contains(name + "-2", "\"_version\":7");

        set("index.name.format=NAME-empty");
        run("reapply " + configFile() + " --record NAME:0:0 --execute").exits(1).prints("may undo a later event");
    }

    @Test
    void anIndexThatDoesNotStoreAllFieldsIsNotCopied() throws Exception {
        searchSink();
        send("a", "{\"v\":1,\"title\":\"first\"}");
        deploy();
        awaitStatus("idle");
        run("move-index NAME --from NAME --to NAME-2 --execute --changes "
                        + stack.file("{\"mappings\":{\"_source\":{\"excludes\":[\"title\"]}}}"))
                .exits(0);

        run("move-index NAME --from NAME-2 --to NAME-3 --execute").exits(1).prints("a copy would lack fields");
        assertThat(get(name + "-3")).contains("index_not_found");
    }
}
