package io.effectivelyonce.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A step of an ingest pipeline. A field counts as written only if the processor's options show that it is. Wrongly
 * comparing a field causes a visible difference, whereas wrongly excluding it hides differences.
 */
record IngestProcessor(String type, JsonNode options) {
    /** These processors write to their option {@code field} unless they have a {@code target_field}. */
    private static final Set<String> IN_PLACE = Set.of(
            "append",
            "bytes",
            "convert",
            "dot_expander",
            "gsub",
            "html_strip",
            "join",
            "json",
            "lowercase",
            "redact",
            "set",
            "sort",
            "split",
            "trim",
            "uppercase",
            "urldecode");

    /**
     * Matches what follows a field's name where a script changes the field: any path within the field, and then an
     * assignment or a call that changes a collection, as in {@code .city = } or {@code [0].add(}.
     */
    private static final String CHANGE = "(\\??\\.\\w+|\\[[^]]*])*"
            + "(\\s*([-+*/%&|^]?=(?![=~])|\\+\\+|--)|\\??\\.(add|addAll|put\\w*|remove\\w*|clear|sort)\\()";

    /** Reads an array of processors, or a single one. */
    static List<IngestProcessor> listOf(JsonNode listed) {
        return elements(listed)
                .flatMap(JsonNode::propertyStream)
                .map(entry -> new IngestProcessor(entry.getKey(), entry.getValue()))
                .toList();
    }

    boolean writes(String field) {
        return names("target_field", field)
                || names("target_fields", field)
                || writesByType(field)
                || nestedWrites("processor", field)
                || nestedWrites("on_failure", field);
    }

    private boolean writesByType(String field) {
        String name = Pattern.quote(field);
        return switch (type) {
            case "rename" -> names("field", field);
            case "remove" -> names("field", field) || omits("keep", field) || omits("exclude_field", field);
            case "attachment" -> isSet("remove_binary") && names("field", field);
            case "uri_parts" ->
                (isSet("remove_if_successful") && names("field", field)) || isDefaultTarget("url", field);
            case "user_agent", "geoip" -> isDefaultTarget(type, field);
            case "copy" -> isSet("remove_source") && names("source_field", field);
            case "foreach" -> names("field", field) && nestedWrites("processor", "_ingest._value");
            case "grok" -> contains("patterns", "(%\\{\\w+:|\\(\\?<)" + name + "[.:}>]");
            case "dissect" -> contains("pattern", "%\\{\\+?" + name + "([./}]|->)");
            case "script" -> contains("source", changeInScript(name));
            default ->
                IN_PLACE.contains(type)
                        && !options.has("target_field")
                        && !isSet("add_to_root")
                        && names("field", field);
        };
    }

    /** Returns a pattern for {@code ctx.name = }, {@code ctx['name'] = }, {@code ctx.remove('name')} and the like. */
    private static String changeInScript(String name) {
        String quoted = "\\s*['\"]" + name + "['\"]\\s*";
        return "\\bctx(\\." + name + "|\\[" + quoted + "])" + CHANGE + "|\\bctx\\.(put|remove)\\(" + quoted;
    }

    private boolean nestedWrites(String option, String field) {
        return listOf(options.path(option)).stream().anyMatch(nested -> nested.writes(field));
    }

    private boolean isDefaultTarget(String target, String field) {
        return !options.has("target_field") && target.equals(field);
    }

    /** Returns whether the option has the path of the field, or of a part of it. */
    private boolean names(String option, String field) {
        return contains(option, "^(_source\\.)?" + Pattern.quote(field) + "(\\.|$)");
    }

    /** Returns whether the option lists the fields to keep, and this field as a whole is not among them. */
    private boolean omits(String option, String field) {
        return options.has(option) && !contains(option, "^(_source\\.)?" + Pattern.quote(field) + "$");
    }

    private boolean contains(String option, String regex) {
        return elements(options.path(option))
                .map(JsonNode::asText)
                .anyMatch(Pattern.compile(regex).asPredicate());
    }

    private boolean isSet(String option) {
        return options.path(option).asBoolean();
    }

    private static Stream<JsonNode> elements(JsonNode node) {
        return node.isArray() ? node.valueStream() : Stream.of(node);
    }
}
