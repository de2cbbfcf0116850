package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.Section;
import java.util.List;

/**
 * A harmful configuration edit, which is printed as one line of a report.
 *
 * @param options the options that differ
 * @param edit lists those options, with their values unless a value may contain a secret
 */
public record HarmfulEdit(List<String> options, String edit, String consequence, Section section) {

    public HarmfulEdit(List<String> options, String consequence, Section section) {
        this(options, String.join(" and ", options), consequence, section);
    }

    /** @param evidence continues the names of the options, and may be empty */
    static HarmfulEdit of(Harm harm, List<String> options, String evidence) {
        return new HarmfulEdit(options, String.join(" and ", options) + evidence, harm.consequence, harm.section);
    }

    public static HarmfulEdit unchecked(List<String> options, String reason) {
        return new HarmfulEdit(options, "this edit can't be checked here (" + reason + ")", Section.CHECKS);
    }

    static HarmfulEdit withValues(Harm harm, List<String> options, Sink before, Sink after) {
        List<String> edits =
                options.stream().map(option -> describe(option, before, after)).toList();
        return new HarmfulEdit(options, String.join(" and ", edits), harm.consequence, harm.section);
    }

    private static String describe(String option, Sink before, Sink after) {
        boolean mayBeSecret = option.endsWith(".url") || option.endsWith(".secrets");
        return mayBeSecret ? option : option + " from " + quoted(option, before) + " to " + quoted(option, after);
    }

    private static String quoted(String option, Sink sink) {
        String value = sink.settings().writtenOrDefault(option);
        return value.isEmpty() ? "nothing" : "'" + value + "'";
    }

    boolean hasConsequenceOf(HarmfulEdit other) {
        return consequence.equals(other.consequence);
    }

    @Override
    public String toString() {
        return edit + ": " + consequence + "; see " + section.link;
    }
}
