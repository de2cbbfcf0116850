package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.transforms.Transformation;

/**
 * Finds the converters and transforms of a connector that may put a field's default in place of a null. A plugin is
 * exempt if the connector sets {@value #OPTION} for it, because either value is the user's explicit choice.
 */
final class NullReplacers {
    private static final String OPTION = "replace.null.with.default";

    /** Matches the class and its aliases. */
    private static final String JSON_CONVERTER = "(org\\.apache\\.kafka\\.connect\\.json\\.)?Json(Converter)?";

    private static final String CONFLUENTS_AVRO = "io.confluent.connect.avro.AvroConverter";
    private static final String APICURIOS_AVRO = "io.apicurio.registry.utils.converter.AvroConverter";

    /** Matches Kafka's transforms that read a struct field by field. */
    private static final Pattern COPYING_TRANSFORM = Pattern.compile("org\\.apache\\.kafka\\.connect\\.transforms\\."
            + "(?:(?:Cast|ExtractField|Flatten|HeaderFrom|InsertField|MaskField|ReplaceField|SetSchemaMetadata"
            + "|TimestampConverter)\\$|ValueTo)(?<part>Key|Value)");

    private NullReplacers() {}

    /** Returns what the user can do, for the key and the value if such a plugin reads them. */
    static Map<SelectorRoot, String> fixes(Map<String, String> props) {
        Map<SelectorRoot, String> fixes = new EnumMap<>(SelectorRoot.class);
        if (Risk.REPLACED_NULLS.isAcceptedIn(props)) {
            return fixes;
        }
        for (SelectorRoot part : List.of(SelectorRoot.KEY, SelectorRoot.VALUE)) {
            List<String> steps = new ArrayList<>();
            stepForConverter(props, part.word() + ".converter").ifPresent(steps::add);
            for (String name : RawOptions.list(props, "transforms")) {
                stepForTransform(props, "transforms." + name, part).ifPresent(steps::add);
            }
            if (!steps.isEmpty()) {
                fixes.put(
                        part,
                        String.join("; ", steps) + ". A null changes what is written or sent, so first resolve any"
                                + " requests in doubt. To accept the defaults instead, "
                                + Risk.REPLACED_NULLS.howToAccept());
            }
        }
        return fixes;
    }

    /** Returns the fields of the value to which TimestampConverter assigns a new schema, which has no default. */
    static List<String> convertedTimes(Map<String, String> props) {
        return RawOptions.list(props, "transforms").stream()
                .map(name -> "transforms." + name)
                .filter(transform -> RawOptions.text(props, transform + ".type").endsWith("TimestampConverter$Value"))
                .map(transform -> RawOptions.text(props, transform + ".field"))
                .toList();
    }

    private static Optional<String> stepForConverter(Map<String, String> props, String option) {
        String converter = RawOptions.text(props, option);
        String line = option + "." + OPTION + "=false";
        if (converter.equals(APICURIOS_AVRO)) {
            return Optional.of("Apicurio's converter replaces nulls, and has no option to prevent that, so use JSON");
        }
        String keepsNulls = option + ".ignore.default.for.nullables";
        if (converter.equals(CONFLUENTS_AVRO)
                && RawOptions.text(props, keepsNulls).isEmpty()) {
            return Optional.of("AvroConverter replaces nulls, so set " + keepsNulls + "=true");
        }
        return converter.matches(JSON_CONVERTER) && !isChosen(props, option)
                ? Optional.of("JsonConverter replaces nulls, so set " + line)
                : Optional.empty();
    }

    private static Optional<String> stepForTransform(Map<String, String> props, String transform, SelectorRoot part) {
        String type = RawOptions.text(props, transform + ".type");
        Matcher kafkas = COPYING_TRANSFORM.matcher(type);
        boolean isKafkas = kafkas.matches() && kafkas.group("part").equalsIgnoreCase(part.word());
        if (isKafkas && lacksOption(type)) {
            return Optional.of(transform + " replaces nulls, and has no option to prevent that in this version of"
                    + " Kafka, so remove it");
        }
        boolean copies = isKafkas || (part == SelectorRoot.VALUE && unwrapsIntoCopy(props, transform, type));
        return copies && !isChosen(props, transform)
                ? Optional.of(transform + " replaces nulls, so set " + transform + "." + OPTION + "=false")
                : Optional.empty();
    }

    /** Debezium's transform hands the row on as it is, unless it adds a field. */
    private static boolean unwrapsIntoCopy(Map<String, String> props, String transform, String type) {
        return type.endsWith("ExtractNewRecordState")
                && (!RawOptions.text(props, transform + ".add.fields").isEmpty()
                        || RawOptions.text(props, transform + ".delete.tombstone.handling.mode")
                                .startsWith("rewrite")
                        || RawOptions.text(props, transform + ".delete.handling.mode")
                                .equals("rewrite"));
    }

    private static boolean isChosen(Map<String, String> props, String plugin) {
        return !RawOptions.text(props, plugin + "." + OPTION).isEmpty();
    }

    /** Flatten lacks the option, as do all transforms of Kafka 3.7, and Connect then ignores it in silence. */
    private static boolean lacksOption(String type) {
        try (Transformation<?> transform = Class.forName(type)
                .asSubclass(Transformation.class)
                .getConstructor()
                .newInstance()) {
            return !transform.config().names().contains(OPTION);
        } catch (ReflectiveOperationException e) {
            // Only the CLI can be without Kafka's transforms, and it doesn't know the worker's version anyway.
            return false;
        }
    }
}
