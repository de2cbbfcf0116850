package io.effectivelyonce.elasticsearch.index;

import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a mapping error from the server to extract the offending field, its type, or the exceeded limit. The message
 * itself isn't shown, because it may quote the document. The message formats of all supported servers are recognised.
 */
public final class RefusedField {
    /** The pattern of a message, and the text to show instead. The groups are names from the mapping, never values. */
    private record Reason(Pattern message, Function<MatchResult, String> instead) {
        Reason(String message, Function<MatchResult, String> instead) {
            this(Pattern.compile(message, Pattern.DOTALL), instead);
        }
    }

    private static final String TRANSFORM =
            "a transform (ReplaceField with replace.null.with.default=false, after any unwrap)";

    private static final List<Reason> REASONS = List.of(
            // the field has the same name as its type
            new Reason(
                    "failed\\sto\\sparse\\sfield\\s\\[(_\\w+)]\\sof\\stype\\s\\[\\1]",
                    in -> "the field name '" + in.group(1)
                            + "' is reserved by the server; rename or drop the field with " + TRANSFORM),
            new Reason(
                    "failed\\sto\\sparse\\sfield\\s\\[([^\\]]*)]\\sof\\stype\\s\\[(long|integer|short|byte|double|float)]",
                    in -> "field '" + in.group(1) + "' has the type " + in.group(2)
                            + " in the mapping, but the value is not such a number (if its type has changed at the"
                            + " source, move to a new index)"),
            new Reason(
                    "failed\\sto\\sparse\\sfield\\s\\[([^\\]]*)]\\sof\\stype\\s\\[keyword]",
                    in -> "field '" + in.group(1)
                            + "' is a keyword in the mapping, and the value is an object or longer than"
                            + " 32766 bytes; map fields with long values as text, or with ignore_above"),
            new Reason(
                    "failed\\sto\\sparse\\sfield\\s\\[([^\\]]*)]\\sof\\stype\\s\\[([^\\]]*)]",
                    in -> "field '" + in.group(1) + "' has the type " + in.group(2)
                            + " in the mapping, but the value has another type"),
            new Reason(
                    "object\\smapping\\sfor\\s\\[([^\\]]*)]\\stried\\sto\\sparse",
                    in -> "field '" + in.group(1) + "' is an object in the mapping, but the value is not"),
            new Reason(
                    "mapper\\s\\[([^\\]]*)]\\scannot\\sbe\\schanged\\sfrom\\stype\\s\\[([^\\]]*)]\\sto\\s\\[([^\\]]*)]",
                    in -> "field '" + in.group(1) + "' has the type " + in.group(2)
                            + " in the mapping, but the value is of type " + in.group(3)),
            new Reason(
                    "dynamic\\sintroduction\\sof\\s\\[([^\\]]*)]\\swithin",
                    in -> "field '" + in.group(1)
                            + "' is not in the mapping, which is strict; add it there, or drop it with " + TRANSFORM),
            new Reason(
                    "immense\\sterm\\sin\\sfield=\"([^\"]*)\"",
                    in -> "the value of field '" + in.group(1)
                            + "' is too long for a keyword (32766 bytes); map the field as text, or with ignore_above"),
            new Reason(
                    "Limit\\sof\\stotal\\sfields\\s\\[(\\d+)]",
                    in -> "the index allows no more than " + in.group(1)
                            + " fields; raise its index.mapping.total_fields.limit, or use the flattened type for"
                            + " objects whose field names vary with the data"),
            new Reason(
                    "Limit\\sof\\snested\\sfields\\s\\[(\\d+)]",
                    in -> "the index has no room for more than " + in.group(1)
                            + " nested fields; raise its index.mapping.nested_fields.limit, or map the field as an object"),
            new Reason(
                    "Limit\\sof\\smapping\\sdepth\\s\\[(\\d+)]",
                    in -> "the document is nested deeper than " + in.group(1)
                            + " levels; raise index.mapping.depth.limit of the index"),
            new Reason(
                    "number\\sof\\snested\\sdocuments\\shas\\sexceeded\\sthe\\sallowed\\slimit\\sof\\s\\[(\\d+)]",
                    in -> "the document has more than " + in.group(1)
                            + " nested objects; raise index.mapping.nested_objects.limit of the index, or map the field as an object"),
            new Reason(
                    "routing\\sis\\srequired",
                    in -> "its routing is empty, and the mapping of the index requires one; change the producer to"
                            + " write it"),
            new Reason(
                    "Duplicate\\sfield\\s'([^']*)'",
                    in -> "field '" + in.group(1)
                            + "' occurs twice in an object; change the producer to write it once"),
            new Reason(
                    "(?i)(field\\sname|object\\sfield)\\s(cannot\\s(be\\san\\sempty|contain\\sonly)|starting\\sor\\sending\\swith)",
                    in -> "a field has no name, or one that begins or ends with a dot; rename or drop it with "
                            + TRANSFORM));

    /** A message begins with the reason. The rest may quote a long value, in which a search takes quadratic time. */
    private static final int SEARCHED_LENGTH = 4_096;

    private RefusedField() {}

    /** The reason without any value of the document; empty if the message is unknown. */
    public static String in(String message) {
        for (Reason reason : REASONS) {
            Matcher found = reason.message().matcher(message).region(0, Math.min(message.length(), SEARCHED_LENGTH));
            if (found.find()) {
                return reason.instead().apply(found);
            }
        }
        return "";
    }
}
