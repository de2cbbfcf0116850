package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.ErrorTolerance;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Keeps Connect from dropping a record whose converter or transform fails temporarily, as during a schema registry
 * outage. Even with {@code errors.tolerance=none}, Connect 3 skips the record when its retries run out (KAFKA-18073),
 * and every version skips it if the task is stopped during a retry. With a dead letter queue, the record goes there.
 */
public final class ConverterRetries {
    private static final String OPTION = "errors.retry.timeout";

    /** Matches the classes and aliases of the plugins that are known to call no server. */
    private static final Pattern LOCAL_PLUGIN =
            Pattern.compile("|(org\\.apache\\.kafka|io\\.effectivelyonce|io\\.debezium\\.transforms)\\..*"
                    + "|((Exact)?Json|String|ByteArray|Boolean|Short|Integer|Long|Float|Double|SimpleHeader)(Converter)?"
                    + "|(io\\.debezium\\.converters\\.)?(BinaryData|ByteArray)Converter"
                    + "|RegexRouter|TimestampRouter|Filter|InsertHeader|DropHeaders|ValueToKey|ExtractNewRecordState");

    private ConverterRetries() {}

    public static void check(Map<String, String> props, OptionRules rules) {
        if (ErrorTolerance.tolerates(props)) {
            return;
        }
        Optional<String> converter = firstRemote(
                props, Stream.of(RequiredConverters.KEY, RequiredConverters.VALUE, RequiredConverters.HEADER));
        Optional<String> transform = firstRemote(
                props, RawOptions.list(props, "transforms").stream().map(name -> "transforms." + name + ".type"));
        String timeout = RawOptions.text(props, OPTION);
        if (converter.isPresent() && isConnect3()) {
            rules.refuse(
                    ErrorTolerance.TOLERANCE,
                    "must be all on Connect 3, which otherwise drops a record without an error if " + converter.get()
                            + " fails temporarily, as during a schema registry outage. Upgrade to Connect 4, or set "
                            + ErrorTolerance.QUEUE_OPTIONS);
        } else if (converter.isPresent() && !timeout.matches("0?")) {
            rules.refuse(
                    OPTION,
                    "requires a dead letter queue, because Connect drops records if the task stops while it retries "
                            + converter.get() + ". Set " + ErrorTolerance.QUEUE_OPTIONS + ". On Connect 4, you can"
                            + " instead let the task fail during a schema registry outage:\n" + OPTION + "=0");
        } else if (transform.isPresent() && isConnect3() && !timeout.equals("-1")) {
            // Few transforms call a server, so a dead letter queue, which sacrifices record order, is not required for
            // them.
            rules.refuse(
                    OPTION,
                    "must be -1 on Connect 3, which otherwise drops a record without an error if " + transform.get()
                            + " fails temporarily. Set:\n" + OPTION + "=-1");
        }
    }

    /** Returns the first of these options whose plugin may call a server. */
    private static Optional<String> firstRemote(Map<String, String> props, Stream<String> options) {
        return options.filter(option ->
                        !LOCAL_PLUGIN.matcher(RawOptions.text(props, option)).matches())
                .findFirst();
    }

    /** The public API doesn't tell the worker's version, but Connect 4.0 removed this method. */
    private static boolean isConnect3() {
        return Stream.of(SinkTask.class.getMethods())
                .anyMatch(method -> method.getName().equals("onPartitionsAssigned"));
    }
}
