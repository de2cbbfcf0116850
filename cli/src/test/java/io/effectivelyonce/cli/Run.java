package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.command.EffectivelyOnce;
import io.effectivelyonce.cli.output.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a command has printed. */
public record Run(int exitCode, String out, String err) {
    /** Runs the command in this JVM. */
    public static Run of(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = EffectivelyOnce.run(new PrintWriter(out), new PrintWriter(err), arguments);
        return new Run(exitCode, withLineFeeds(out), withLineFeeds(err));
    }

    public static Report silentReport() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        return new Report(nowhere, nowhere, false);
    }

    private static String withLineFeeds(StringWriter printed) {
        return printed.toString().replace(System.lineSeparator(), "\n");
    }

    public Run exits(int expected) {
        assertThat(exitCode).as("%s%s", out, err).isEqualTo(expected);
        return this;
    }

    public Run prints(String... texts) {
        assertThat(out + err).contains(texts);
        return this;
    }

    public Run hides(String... texts) {
        assertThat(out + err).doesNotContain(texts);
        return this;
    }

    /** Returns the options that lines of advice name, as in "set a=1 and b=2". */
    public static Map<String, String> advisedOptions(String advice) {
        return Pattern.compile("(?m)(?:set|and) ([a-z.]+)=(.*?)(?= and |$)")
                .matcher(advice)
                .results()
                .collect(Collectors.toMap(option -> option.group(1), option -> option.group(2)));
    }

    public JsonNode json() {
        try {
            return new ObjectMapper().readTree(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
