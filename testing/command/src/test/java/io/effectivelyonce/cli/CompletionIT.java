package io.effectivelyonce.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionIT {
    @Test
    void bashCompletesCommandsAndOptions(@TempDir Path folder) throws Exception {
        Path script = Files.writeString(
                folder.resolve("completion"), Run.of("completion").exits(0).out());
        Process bash = new ProcessBuilder("bash", "-c", """
                        source "$0"
                        COMP_LINE='effectively-once dead-letters redrive --val'
                        COMP_WORDS=($COMP_LINE) COMP_CWORD=3
                        _complete_effectively-once
                        echo "${COMPREPLY[@]}"
                        """, script.toString()).start();

        assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8).strip())
                .isEqualTo("--value-file");
    }
}
