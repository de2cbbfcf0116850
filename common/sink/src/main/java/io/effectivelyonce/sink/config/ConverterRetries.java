package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.ErrorTolerance;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Requires unlimited retries on Connect 3. When the retries of a converter or a transform run out, as during a schema
 * registry outage, that version skips the record even with {@code errors.tolerance=none} (KAFKA-18073). With a dead
 * letter queue, the record goes there.
 */
public final class ConverterRetries {
    private static final String OPTION = "errors.retry.timeout";

    /** Matches the classes and aliases of the plugins that are known to call no server. */
    private static final Pattern LOCAL_PLUGIN = Pattern.compile(
            "|(org\\.apache\\.kafka|io\\.effectivelyonce|io\\.debezium\\.transforms)\\..*"
                    + "|((Exact)?Json|String|ByteArray|Boolean|Short|Integer|Long|Float|Double|SimpleHeader)(Converter)?");

    private ConverterRetries() {}

    public static void check(Map<String, String> props, OptionRules rules) {
        if (!isConnect3()
                || ErrorTolerance.tolerates(props)
                || RawOptions.text(props, OPTION).equals("-1")) {
            return;
        }
        Stream.concat(
                        Stream.of(RequiredConverters.KEY, RequiredConverters.VALUE, RequiredConverters.HEADER),
                        RawOptions.list(props, "transforms").stream().map(name -> "transforms." + name + ".type"))
                .filter(option ->
                        !LOCAL_PLUGIN.matcher(RawOptions.text(props, option)).matches())
                .findFirst()
                .ifPresent(option -> rules.refuse(
                        OPTION,
                        "must be -1 on Connect 3, which otherwise drops a record without an error if " + option
                                + " fails temporarily, as during a schema registry outage. Set:\n" + OPTION + "=-1"));
    }

    /** The public API doesn't tell the worker's version, but Connect 4.0 removed this method. */
    private static boolean isConnect3() {
        return Stream.of(SinkTask.class.getMethods())
                .anyMatch(method -> method.getName().equals("onPartitionsAssigned"));
    }
}
