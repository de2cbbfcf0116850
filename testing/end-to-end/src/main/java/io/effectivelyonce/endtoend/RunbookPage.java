package io.effectivelyonce.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A page of the runbook, whose commands can be pasted into a shell. */
public record RunbookPage(Path file) {
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern ENDED = Pattern.compile("block ended with (\\d+)");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    public static RunbookPage named(Checkout checkout, String name) {
        return new RunbookPage(
                checkout.root().resolve("docs").resolve("runbook").resolve(name + ".md"));
    }

    private Path byRest() {
        return file.resolveSibling("../operating/by-rest.md");
    }

    /** The page, followed by the procedure by REST that has its title. */
    private String text() throws IOException {
        String page = Files.readString(file);
        String heading = "#" + page.lines().findFirst().orElseThrow() + "\n";
        return page
                + Pattern.compile("(?m)^(?=## )")
                        .splitAsStream(Files.readString(byRest()))
                        .filter(section -> section.startsWith(heading))
                        .findFirst()
                        .orElse("");
    }

    /** The code blocks in this language, in their order. */
    public List<String> blocks(String language) throws IOException {
        return BLOCK.matcher(text())
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .toList();
    }

    /**
     * Types the runbook's functions and then the block into a bash without options, which goes on after errors as an operator's does.
     *
     * @param variables the addresses, and whatever else the shell is to have in its environment
     * @return the exit code of the block, and all output
     * @throws IOException if the block has closed the shell
     */
    public ProgramOutput paste(String block, Map<String, String> variables) throws IOException, InterruptedException {
        String functions = new RunbookPage(byRest()).blocks("sh").get(1);
        Path typed = Files.createTempFile("runbook", ".sh");
        try {
            Files.writeString(typed, functions + block + "\ncode=$?\nfalse\necho \"block ended with $code\"\n");
            ProcessBuilder bash = new ProcessBuilder("bash").redirectInput(typed.toFile());
            bash.environment().putAll(variables);
            String text = ProgramOutput.of(bash, LIMIT).text();
            Matcher ended = ENDED.matcher(text);
            if (!ended.find()) {
                throw new IOException(file + " has closed the shell: " + text);
            }
            return new ProgramOutput(Integer.parseInt(ended.group(1)), text);
        } finally {
            Files.delete(typed);
        }
    }
}
