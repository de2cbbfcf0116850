package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each block that a user pastes stops at its first error, and works in zsh. */
@Tag("system")
class BlocksOnPagesTest {
    private static final Path EXAMPLES = Sources.ROOT.resolve("examples");
    private static final Path DOCS = Sources.ROOT.resolve("docs");

    /** The SQL of this page goes into the files of a migration tool, which has its own transactions. */
    private static final String MIGRATION = "recipes/stored-function.md";

    @Test
    void stopsEveryBlockAtFirstError() throws IOException {
        List<String> findings = new ArrayList<>();
        int checked = 0;
        for (Path page : pages()) {
            for (FencedCodeBlock block : blocks(page)) {
                for (String fix : check(page, block)) {
                    findings.add(DOCS.relativize(page) + ": " + fix + ":\n" + block.getLiteral());
                }
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(200);
        assertThat(findings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stop_connector a\npsql -c 'truncate t'\n",
                "for name in a b; do stop_connector $name; done\n",
                "set -euo pipefail\nstop_connector a\n",
                "(\nset -euo pipefail\nstop_connector a\n)\nstop_connector b\n",
                "(\nset -euo pipefail\nstop_connector a\n) && stop_connector b\n",
                "(\nset -euo pipefail\nstop_connector a && stop_connector b\nstop_connector c\n)\n",
                "curl -sS -X PUT $CONNECT/connectors/a/stop\n",
                "psql <<'END'\ntruncate t;\nEND\n",
                "connect PUT /connectors/a/config \"$(config_of b)\"\n"
            })
    void findsCommandsThatContinue(String block) {
        assertThat(BlockRules.checkShell(block)).isNotEmpty();
    }

    @Test
    void keepsCommentsOutOfBlocks() throws IOException {
        List<String> findings = new ArrayList<>();
        List<Path> pages = allPages();
        for (Path page : pages) {
            for (FencedCodeBlock block : blocks(page)) {
                boolean savedAsScript = block.getLiteral().startsWith("#!");
                if (block.getInfo().matches("sh|shell|bash") && !savedAsScript) {
                    BlockRules.comments(block.getLiteral())
                            .forEach(comment -> findings.add(Sources.ROOT.relativize(page) + ": " + comment));
                }
            }
        }
        assertThat(pages).contains(Sources.ROOT.resolve("README.md"), DOCS.resolve("contributing/README.md"));
        assertThat(findings).isEmpty();
    }

    @Test
    void findsOnlyTheShellsComments() {
        assertThat(BlockRules.comments("""
                        # the worker's
                        echo ${URL#*:} 'a # b' "c # d" # it's
                        cat <<'END'
                        # of the file
                        END
                        """)).containsExactly("# the worker's", "# it's");
    }

    @Test
    void findsStatementsWithoutTransaction() {
        assertThat(BlockRules.checkSql("truncate a;\ntruncate b;\n")).isNotEmpty();
    }

    private static List<String> check(Path page, FencedCodeBlock block) {
        String text = block.getLiteral();
        return switch (block.getInfo()) {
            case "sh", "shell", "bash" ->
                isNightlyScript(text) || showsResult(block) ? List.of() : BlockRules.checkShell(text);
            case "sql" -> page.endsWith(MIGRATION) ? List.of() : BlockRules.checkSql(text);
            default -> List.of();
        };
    }

    /** That script is saved as a file, and must run its other checks after one has failed. */
    private static boolean isNightlyScript(String block) {
        return block.contains("failed=1");
    }

    /** The pages' tests repeat a block until it prints the output below it, so such a block is harmless to repeat. */
    private static boolean showsResult(FencedCodeBlock block) {
        return block.getNext() instanceof FencedCodeBlock next && next.getInfo().equals("text");
    }

    static List<FencedCodeBlock> blocks(Path page) throws IOException {
        List<FencedCodeBlock> blocks = new ArrayList<>();
        Page.read(page).document().accept(new AbstractVisitor() {
            @Override
            public void visit(FencedCodeBlock block) {
                blocks.add(block);
            }
        });
        return blocks;
    }

    /** The pages of the whole checkout, without the copies that a build makes. */
    private static List<Path> allPages() throws IOException {
        List<Path> pages = new ArrayList<>();
        Files.walkFileTree(Sources.ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                boolean generated = Stream.of("target", "node_modules", ".git").anyMatch(folder::endsWith);
                return generated ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    pages.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return pages;
    }

    /** The users' pages, and the examples that have their longer procedures. */
    static List<Path> pages() throws IOException {
        return allPages().stream()
                .filter(page -> page.startsWith(DOCS) || page.startsWith(EXAMPLES))
                .filter(page -> !page.startsWith(DOCS.resolve("contributing")))
                .toList();
    }
}
