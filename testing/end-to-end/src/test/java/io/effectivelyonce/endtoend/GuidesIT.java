package io.effectivelyonce.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pastes the quickstart and then every guide and recipe, unchanged, on one stack as {@code bin/stack} starts it. Nothing
 * is removed between the pages, so two pages that use the same name fail. {@code -Dguides=REGEX} chooses some pages.
 */
@Execution(ExecutionMode.CONCURRENT)
@Order(4)
class GuidesIT {
    private static final Checkout CHECKOUT = Checkout.find();
    private static final Path FOLDER = CHECKOUT.target().resolve("tests/guides");
    private static final String QUICKSTART = "getting-started/quickstart.md#Build the pipeline";

    /** The commands of this page are the scripts of the example, which {@link SpringOrdersIT} runs. */
    private static final String SPRING = "guides/spring.md";

    private static ManualStack stack;

    @BeforeAll
    static void startStack() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        stack = ManualStack.start(CHECKOUT, Folder.emptied(FOLDER));
    }

    @AfterAll
    static void stopStack() {
        if (stack != null) {
            stack.close();
        }
    }

    static List<String> pages() throws IOException {
        Path docs = CHECKOUT.root().resolve("docs");
        try (Stream<Path> files = Files.walk(docs)) {
            return Stream.concat(
                            Stream.of(QUICKSTART),
                            files.map(file -> docs.relativize(file).toString())
                                    .filter(page -> page.matches("(guides|recipes)/.*\\.md") && !page.equals(SPRING))
                                    .sorted())
                    .filter(page -> page.matches(".*(" + System.getProperty("guides", "") + ").*"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Execution(ExecutionMode.SAME_THREAD)
    void printsWhatThePageShows(String page, @TempDir Path folder) throws IOException {
        String text = PageConfig.text(page);
        if (text.contains("$MYSQL")) {
            Prerequisites.require(MySqlVersion.MARIADB.isAvailable(), MySqlVersion.MARIADB.missing());
        }
        try (PageShell shell = new PageShell(new ProcessBuilder().directory(folder.toFile()))) {
            // The folder stands for the root of the checkout, in which the test must leave no files.
            shell.paste("cp -R " + KafkaScripts.quoted(CHECKOUT.configs().toString()) + " .");
            shell.paste(Files.readString(ManualStack.variablesFile(FOLDER)));

            shell.follow(text);

            assertThat(shell.paste("curl -fsS \"$CONNECT/connectors?expand=status\""))
                    .doesNotContain("FAILED");
        }
    }
}
