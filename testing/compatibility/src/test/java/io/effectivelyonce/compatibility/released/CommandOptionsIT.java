package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the command keeps its subcommands, flags and shell functions, and the exit codes that need no server. */
class CommandOptionsIT {
    private static final PackagedCommand command = PackagedCommand.SHARED;

    /** The beginning of a line of the help that describes a flag, with {@code =} if it takes a value. */
    private static final Pattern FLAG = Pattern.compile("^ {2,6}(?:-\\w, )?(--[\\w-]+=?)", Pattern.MULTILINE);

    private static final Pattern FUNCTION = Pattern.compile("^(\\w+)\\(\\)", Pattern.MULTILINE);

    static List<String> subcommands() throws IOException {
        return ReleasedFile.linesOfEachRelease("command/flags.txt");
    }

    @ParameterizedTest
    @MethodSource("subcommands")
    void everyReleasedFlagStillExists(String released) throws Exception {
        String[] subcommandAndFlags = released.split(": ", 2);

        PackagedCommand.Answer help = command.run(subcommandAndFlags[0].replace("effectively-once", "") + " -h");

        assertThat(help.exitCode()).as(help.err()).isZero();
        assertThat(FLAG.matcher(help.out()).results().map(flag -> flag.group(1)))
                .contains(subcommandAndFlags[1].split(" ", -1));
    }

    @Test
    void keepsShellFunctions() throws Exception {
        String script = command.packaged("bin/effectively-once-functions.sh");

        assertThat(FUNCTION.matcher(script).results().map(function -> function.group(1)))
                .containsAll(ReleasedFile.linesOfEachRelease("command/functions.txt"));
    }

    @Test
    void theScriptShowsTheVersion() throws Exception {
        PackagedCommand.Answer answer = command.launch("--version", Map.of());

        assertThat(answer.exitCode()).isZero();
        assertThat(answer.out().strip()).isEqualTo("effectively-once " + Plugin.JDBC.version());
    }

    @Test
    void wrongUsageExitsWithTwo() throws Exception {
        assertThat(command.launch("status --no-such-flag", Map.of()).exitCode()).isEqualTo(2);
    }
}
