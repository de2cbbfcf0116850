package io.effectivelyonce.source.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.RawOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The converters that a connector specifies. They matter because StringConverter writes only a description of bytes and
 * structs, and not their content.
 */
public final class Converters {
    public static final String VALUE = "value.converter";
    public static final String HEADER = "header.converter";

    private static final String STRING_CONVERTER =
            "(org\\.apache\\.kafka\\.connect\\.storage\\.)?StringConverter|String";

    private final Map<String, String> classes;

    Converters(Map<String, String> props) {
        this.classes = Map.of(VALUE, RawOptions.text(props, VALUE), HEADER, RawOptions.text(props, HEADER));
    }

    /**
     * Returns why the converter in this option may lose what isn't text; empty if the connector names another one than
     * StringConverter. The source can't see the worker's converters.
     */
    public Optional<String> loss(String option) {
        String named = classes.get(option);
        if (named.isEmpty()) {
            return Optional.of("the connector specifies no " + option + ", and the worker's may be StringConverter");
        }
        return named.matches(STRING_CONVERTER)
                ? Optional.of("the " + option + " is StringConverter")
                : Optional.empty();
    }

    /** Rejects events that are structs or maps when they reach a converter that may lose them. */
    static void checkStructs(Map<String, String> props, OptionRules rules) {
        List<Transform> transforms = Transform.allOf(props);
        for (int i = transforms.size() - 1; i >= 0 && !transforms.get(i).mayUnwrapValue(); i--) {
            if (transforms.get(i).isRouter()) {
                RouterOptions.of(transforms.get(i))
                        .optionThatMakesStructs()
                        .flatMap(cause -> new Converters(props).loss(VALUE).map(loss -> refusal(cause, loss)))
                        .ifPresent(message -> rules.report(SourceOptions.TABLE, message));
            }
        }
    }

    private static String refusal(String cause, String loss) {
        return cause + " makes each event a struct, but " + loss + ", which writes a string such as Struct{a=x}. Set "
                + VALUE + "=org.apache.kafka.connect.json.JsonConverter and " + VALUE
                + ".schemas.enable=false. If the worker's converter has written the events well so far,"
                + " specify that converter with all its options instead";
    }
}
