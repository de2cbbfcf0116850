package io.effectivelyonce.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A CLI command that is included in a message, for an operator to paste into a shell. This class is immutable. */
public final class PrintedCommand {
    /** No shell gives these characters a meaning. An equals sign at the beginning has one in zsh. */
    private static final Pattern PLAIN = Pattern.compile("(?!=)[\\p{L}\\p{N}_.,:/@+=-]+");

    private final String subcommand;
    private final List<String> parameters;
    private final String options;

    private PrintedCommand(String subcommand, List<String> parameters, String options) {
        this.subcommand = subcommand;
        this.parameters = parameters;
        this.options = options;
    }

    /** Begins a command. Its parameters are the connector's name, and any further word that belongs to no option. */
    public static PrintedCommand of(String subcommand, String... parameters) {
        return new PrintedCommand(subcommand, List.of(parameters), "");
    }

    public PrintedCommand with(String option) {
        return new PrintedCommand(subcommand, parameters, options + " " + option);
    }

    public PrintedCommand with(String option, Object value) {
        return with(option(option, value.toString()));
    }

    /** Attaches a value that begins with a dash to its option, because the CLI could take it for another option. */
    public static String option(String name, String value) {
        return name + (value.startsWith("-") ? "=" : " ") + quoted(value);
    }

    /**
     * Quotes a word for POSIX shells, bash and zsh, unless it needs no quotes.
     *
     * <p>A word with an invisible character becomes {@code $'...'} with escapes, so that the command stays one visible
     * line. That form contains no further quote. So a shell from before POSIX.1-2024, which may not know the form,
     * still reads one word and runs nothing.
     */
    public static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        if (PrintableText.isPrintable(word)) {
            return "'" + word.replace("'", "'\\''") + "'";
        }
        StringBuilder escaped = new StringBuilder("$'");
        for (byte each : word.getBytes(UTF_8)) {
            boolean isKept = each >= ' ' && each <= '~' && "'\\!".indexOf(each) < 0;
            escaped.append(isKept ? Character.toString(each) : "\\%03o".formatted(Byte.toUnsignedInt(each)));
        }
        return escaped.append('\'').toString();
    }

    /** The CLI takes a parameter that begins with a dash for an option, unless it follows two dashes. */
    @Override
    public String toString() {
        String words = parameters.stream().map(each -> " " + quoted(each)).collect(Collectors.joining());
        boolean resemblesOption = parameters.stream().anyMatch(each -> each.startsWith("-"));
        return "effectively-once " + subcommand + (resemblesOption ? options + " --" + words : words + options);
    }
}
