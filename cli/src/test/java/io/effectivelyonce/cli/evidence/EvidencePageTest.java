package io.effectivelyonce.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.output.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EvidencePageTest {

    @Test
    void thePageHasTheRulesInTheirOrder() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("project.root"), "docs/operating/evidence.md"));

        assertThat(page)
                .contains(Stream.of(Rule.values())
                        .map(rule -> "| " + rule.condition() + " | `" + Texts.word(rule.state()) + "`"
                                + (rule.isMissing() ? ", missing" : "") + " |")
                        .collect(Collectors.joining("\n")));
    }

    @Test
    void thePageHasEveryProspectWithItsVerdict() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("project.root"), "docs/operating/evidence.md"));

        assertThat(ReplayEffect.values())
                .allSatisfy(effect -> assertThat(page)
                        .contains("| " + effect.text() + " | `" + Texts.word(effect.verdict()) + "` |"));
    }
}
