package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the configurations of the worked example are those of the demo. */
class WorkedExamplePageTest {
    private static final Pattern JSON = Pattern.compile("(?s)```json\n(.*?)```");
    private static final Pattern STATEMENT = Pattern.compile("(?s)```sql\n(insert .*?)```");

    @Test
    void everyOptionOnThePageIsOneOfConnectConfigs() throws IOException {
        String configs = configurations();
        List<String> options = JSON.matcher(Sources.page("getting-started/worked-example.md"))
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(option -> option.replaceFirst(",$", ""))
                .toList();

        assertThat(options)
                .hasSizeGreaterThan(10)
                .allSatisfy(option -> assertThat(configs).contains(option));
    }

    @Test
    void everyStatementOnThePageIsOneOfConnectConfigs() throws IOException {
        String configs = configurations();
        List<String> statements = STATEMENT
                .matcher(Sources.page("getting-started/worked-example.md"))
                .results()
                .map(block ->
                        block.group(1).strip().replaceAll("(?<=\\()\n", "").replace('\n', ' '))
                .toList();

        assertThat(statements)
                .hasSizeGreaterThan(2)
                .allSatisfy(statement -> assertThat(configs).contains("\"" + statement + "\""));
    }

    private static String configurations() throws IOException {
        StringBuilder configs = new StringBuilder();
        try (Stream<Path> files = Files.list(Sources.ROOT.resolve("connect-configs"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".json")).toList()) {
                configs.append(Files.readString(file));
            }
        }
        return configs.toString();
    }
}
