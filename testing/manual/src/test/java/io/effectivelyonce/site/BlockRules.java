package io.effectivelyonce.site;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the ways in which a pasted block would go wrong. It knows only the manual's style of bash. */
final class BlockRules {
    private static final String STRICT_SUBSHELL = "(?ms)\\(\n *set -euo pipefail\n.*?^\\)$";
    private static final String FUNCTION = "(?m)^[\\w.-]+\\(\\) (\\{.*}$|(?s:\\{\n.*?^})|subshell)";

    /** Later blocks need what these lines define, so they stand outside the parentheses. */
    private static final String DEFINITION = "(export|source|eval)\\b.*|(\\w+=\\S* *)+";

    private static final String READING = "effectively-once (status|trace|verify)\\b.*";

    private static final String HERE_DOCUMENT = "(?ms)(<<'?END'?[^\n]*\n).*?^END\n";
    private static final String QUOTED = "'[^']*'|\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final String COMMENT = "(?<!\\S)#.*";

    private BlockRules() {}

    /**
     * Returns the comments outside here-documents. An interactive zsh has no comments, so it passes their words as
     * arguments, and waits for the end of a quotation if one has an apostrophe.
     */
    static List<String> comments(String block) {
        return Pattern.compile(QUOTED + "|" + COMMENT)
                .matcher(block.replaceAll(HERE_DOCUMENT, "$1"))
                .results()
                .map(MatchResult::group)
                .filter(text -> text.startsWith("#"))
                .toList();
    }

    /** Returns a fix for each rule that a block of commands breaks. */
    static List<String> checkShell(String block) {
        String code = withoutData(block);
        List<String> fixes = new ArrayList<>();
        List<String> commands = code.replaceAll(STRICT_SUBSHELL, "subshell")
                .replaceAll(FUNCTION, "")
                .replace("umask 077;", "")
                .lines()
                .flatMap(Pattern.compile(";")::splitAsStream)
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.matches(DEFINITION))
                .toList();
        if (commands.size() > 1 && !commands.stream().allMatch(line -> line.matches(READING))) {
            fixes.add("put the commands into parentheses that begin with set -euo pipefail");
        }
        if (has(code, "(?m)^\\) *(&&|\\|\\|)|pipefail\n(?s:.*)^[^{\n]*&&")) {
            fixes.add("give each command its own line, because && and || switch set -e off");
        }
        if (has(code, "\\bcurl (?![^|\n]*(--fail|-fsS))[^|\n]*(-X|--data|-d) ")) {
            fixes.add("give curl --fail-with-body");
        }
        if (has(code, "\\bpsql (?!.*ON_ERROR_STOP=1).*(<<|-f |-c .* -c )")) {
            fixes.add("give psql -v ON_ERROR_STOP=1");
        }
        if (has(block, "(?m)^ *(connect|curl|for|psql) .* \"?\\$\\(")) {
            fixes.add("assign $(...) to a variable first, because its failure is lost in an argument");
        }
        return fixes;
    }

    /** psql runs all pasted statements, even with ON_ERROR_STOP, unless an error has aborted their transaction. */
    static List<String> checkSql(String block) {
        String code =
                block.replaceAll("(?s)\\$\\$.*?\\$\\$|'[^']*'|--[^\n]*", "").strip();
        return has(code, ";\\s*\\S") && !code.matches("(?s)begin;.*commit;")
                ? List.of("put the statements between begin; and commit;")
                : List.of();
    }

    /** Removes here-documents, quoted text and comments, and joins the lines of each command. */
    private static String withoutData(String block) {
        return block.replaceAll(HERE_DOCUMENT, "$1")
                .replaceAll(QUOTED + "|" + COMMENT, "")
                .replaceAll("(\\\\|\\||&&) *\n", "$1 ");
    }

    private static boolean has(String text, String regex) {
        return Pattern.compile(regex).matcher(text).find();
    }
}
