package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.Prerequisites;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search of the site with the pages of this checkout. Skipped if Node.js isn't installed. */
class SearchTest {
    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeSite() throws IOException {
        Site.of(Sources.ROOT, "https://example.com/repository").write(folder);
    }

    @Test
    void aPastedMessageFindsItsRowWhateverNamesItContains() throws Exception {
        assertThat(firstFor("ConnectException: topic orders, partition 0, offset 7: the receiver refuses the request"
                        + " repeatedly (status 422); compare the record with what the receiver's API expects"))
                .startsWith("operating/errors.html#what-the-plugins-say");
    }

    @Test
    void aMessageOfKafkaConnectFindsItsRow() throws Exception {
        assertThat(firstFor(
                        "org.apache.kafka.connect.errors.DataException: Converting byte[] to Kafka Connect data failed due to"
                                + " serialization error: "))
                .startsWith("operating/errors.html#records-that-cant-be-read");
        assertThat(firstFor(
                        "org.apache.kafka.common.errors.TimeoutException: Topic outbox.event.order not present in metadata after"
                                + " 60000 ms."))
                .startsWith("operating/errors.html#records-that-cant-be-written");
    }

    @Test
    void anOptionFindsItsReference() throws Exception {
        assertThat(firstFor("dedupe.table.name")).contains("dedupe-jdbc-sink");
        assertThat(firstFor("delete.when.in soft")).isNotEmpty();
        assertThat(firstFor("xyzzy")).isEqualTo("nothing");
    }

    @Test
    void theUsualWordsOfTheFieldFindAPage() throws Exception {
        for (String word : List.of("DLQ", "CDC", "TOAST", "backfill", "sslmode", "Spring", "JPA")) {
            assertThat(firstFor(word)).as(word).contains(".html");
        }
    }

    @Test
    void anAbbreviationIsNotFoundInsideOtherWords() throws Exception {
        assertThat(firstFor("RDS")).startsWith("operating/jdbc-outages.html");
    }

    private static String firstFor(String query) throws IOException, InterruptedException {
        Path script = folder.resolve("ask.js");
        Files.writeString(
                script,
                Files.readString(folder.resolve("passages.js"))
                        + Files.readString(folder.resolve("search.js"))
                        + "console.log(find(process.argv[2], globalThis.passages)[0]?.address ?? 'nothing');");
        Path answer = folder.resolve("answer.txt");
        Process node;
        try {
            node = new ProcessBuilder(List.of("node", script.toString(), query))
                    .redirectErrorStream(true)
                    .redirectOutput(answer.toFile())
                    .start();
        } catch (IOException e) {
            Prerequisites.require(false, "Node.js is not installed");
            throw e;
        }
        assertThat(node.waitFor(1, TimeUnit.MINUTES)).isTrue();
        String text = Files.readString(answer, StandardCharsets.UTF_8).strip();
        assertThat(node.exitValue()).as(text).isZero();
        return text;
    }
}
