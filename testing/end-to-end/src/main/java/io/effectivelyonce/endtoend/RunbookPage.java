package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.environment.CliJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A procedure of the manual, whose commands can be pasted into a shell. The runbook or a guide explains a procedure and
 * has its SQL, and the page "Repairs through the REST API" may have its scripts under the same heading.
 *
 * @param docs the folder of the manual
 * @param heading the heading of the procedure's sections
 */
public record RunbookPage(Path docs, String heading) {
    private static final List<String> PAGES =
            List.of("guides/changes.md", "runbook/replay.md", "runbook/failover.md", "reference/rest-api.md");
    private static final String FUNCTIONS = "cli/src/main/sh/effectively-once-functions.sh";
    private static final Pattern SECTION = Pattern.compile("(?m)^#{2,} ");
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern ENDED = Pattern.compile("block ended with (\\d+)");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    public static RunbookPage named(Checkout checkout, String heading) {
        return new RunbookPage(checkout.root().resolve("docs"), heading);
    }

    /** Returns the text of all sections that have the procedure's heading. */
    private String text() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String page : PAGES) {
            SECTION.splitAsStream(Files.readString(docs.resolve(page)))
                    .filter(section -> section.startsWith(heading + "\n"))
                    .forEach(text::append);
        }
        if (text.isEmpty()) {
            throw new IOException("None of " + PAGES + " has the heading " + heading);
        }
        return text.toString();
    }

    /** The code blocks in this language, in their order. */
    public List<String> blocks(String language) throws IOException {
        return BLOCK.matcher(text())
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2).stripIndent())
                .toList();
    }

    /**
     * Loads the runbook's functions and then types the block into a bash without options, which goes on after errors as
     * an operator's does.
     *
     * @param variables the addresses, and whatever else the shell is to have in its environment
     * @return the exit code of the block, and all output
     * @throws IOException if the block has closed the shell
     */
    public ProgramOutput paste(String block, Map<String, String> variables) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("FUNCTIONS", docs.resolveSibling(FUNCTIONS).toString());
        return pasteWithoutFunctions("source \"$FUNCTIONS\"\n" + block, environment);
    }

    /** Like {@link #paste}, for a block that loads the functions itself. */
    public ProgramOutput pasteWithoutFunctions(String block, Map<String, String> variables)
            throws IOException, InterruptedException {
        Path typed = Files.createTempFile("runbook", ".sh");
        try {
            Files.writeString(typed, block + "\ncode=$?\nfalse\necho \"block ended with $code\"\n");
            ProcessBuilder bash = new ProcessBuilder("bash").redirectInput(typed.toFile());
            bash.environment().put("JAVA_OPTS", CliJvm.options());
            bash.environment().putAll(variables);
            String text = ProgramOutput.of(bash, LIMIT).text();
            Matcher ended = ENDED.matcher(text);
            if (!ended.find()) {
                throw new IOException(heading + " has closed the shell: " + text);
            }
            return new ProgramOutput(Integer.parseInt(ended.group(1)), text);
        } finally {
            Files.delete(typed);
        }
    }
}
