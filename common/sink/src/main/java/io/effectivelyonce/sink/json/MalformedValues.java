package io.effectivelyonce.sink.json;

import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.errors.DataException;

/**
 * Carries a value that {@link ExactJsonConverter} cannot read to the sink's task, so that the record blocks its key. If
 * the converter threw an exception, Connect would send the record to the DLQ, and the task would never see it.
 *
 * <p>The value travels as bytes under a reserved schema name. Any other sink would write those bytes, so the converter
 * returns them only to a task that has {@linkplain #subscribe subscribed}. Connect starts a task and converts its
 * records on the same thread, so the thread identifies the task. The subscription is a suffix of its name, because the
 * converter can come from another plugin's class loader, which has its own copy of every static field.
 */
public final class MalformedValues {
    private static final String NAME = "io.effectivelyonce.MalformedValue";

    /** Connect's own name for a task's thread ends with the task's number, so no connector name can imitate this. */
    private static final String THREAD_SUFFIX = " (receives malformed values)";

    /** Matches the transforms and predicates that neither read nor change a value. */
    private static final Pattern IGNORES_VALUE =
            Pattern.compile("(org\\.apache\\.kafka\\.connect\\.transforms\\.(predicates\\.)?)?"
                    + "(\\w+\\$Key|RegexRouter|TimestampRouter|InsertHeader|DropHeaders|Filter"
                    + "|HasHeaderKey|RecordIsTombstone|TopicNameMatches)");

    private MalformedValues() {}

    /** Returns whether the task of this connector receives malformed values. */
    public static boolean reachTask(Map<String, String> props) {
        return RawOptions.text(props, "preserve.key.order").equalsIgnoreCase("true")
                && ErrorTolerance.tolerates(props)
                && ignoreValue(props, "transforms")
                && ignoreValue(props, "predicates");
    }

    private static boolean ignoreValue(Map<String, String> props, String plugins) {
        return RawOptions.list(props, plugins).stream()
                .map(name -> RawOptions.text(props, plugins + "." + name + ".type"))
                .allMatch(IGNORES_VALUE.asMatchPredicate());
    }

    /**
     * Makes the value converter return malformed values on the current thread. The caller must run the result when its
     * task stops, because Connect reuses the thread for other tasks.
     */
    public static Runnable subscribe() {
        Thread thread = Thread.currentThread();
        thread.setName(thread.getName() + THREAD_SUFFIX);
        return () -> thread.setName(thread.getName().replace(THREAD_SUFFIX, ""));
    }

    static boolean isSubscribed() {
        return Thread.currentThread().getName().endsWith(THREAD_SUFFIX);
    }

    /** Returns the substitute for a value that the converter has rejected with this error. */
    public static SchemaAndValue of(byte[] value, DataException error) {
        return new SchemaAndValue(
                SchemaBuilder.bytes().name(NAME).doc(error.getMessage()).build(), value);
    }

    /** Returns a converter that rejects malformed values, and passes all other records to the given converter. */
    public static <E> RecordConverter<E> rejectedBefore(RecordConverter<E> converter) {
        return record -> {
            Schema schema = record.valueSchema();
            if (schema != null && NAME.equals(schema.name())) {
                throw new RecordException("value.converter cannot read the value: " + schema.doc());
            }
            return converter.convert(record);
        };
    }
}
