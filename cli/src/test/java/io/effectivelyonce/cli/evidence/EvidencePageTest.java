package io.effectivelyonce.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.output.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class EvidencePageTest {

    @Test
    void thePageExplainsEveryOutcome() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("project.root"), "docs/reference/cli.md"));

        assertThat(RecordState.values())
                .allSatisfy(state -> assertThat(page).contains("| `" + Texts.word(state) + "`"));
    }

    @Test
    void explainsEveryVerdict() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("project.root"), "docs/reference/cli.md"));

        assertThat(EffectKind.values())
                .allSatisfy(effect -> assertThat(page).contains("| `" + Texts.word(effect.verdict) + "` |"));
    }
}
