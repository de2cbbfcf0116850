package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.StackTraces;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import io.effectivelyonce.sink.json.MalformedValues;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/**
 * Applies a connector's converters, predicates and transforms to a record, as a worker does before the sink gets the
 * record.
 */
final class RecordDecoder {
    static final String VALUE = "value.converter";

    /** A registry's converter for JSON Schema usually reads bytes that begin with the ID of the schema. */
    private static final Pattern TEXT_CONVERTER = Pattern.compile("(?i)json(?!schema)|string|bytearray");

    private static final int MAX_CAUSES = 20;

    private final Map<String, String> config;
    private final WorkerConfig worker;
    private final WorkersPlugins plugins;
    private final Converter keys;
    private final Converter values;
    private final HeaderConverter headers;
    private final List<UnaryOperator<SinkRecord>> transforms;
    private final boolean passesMalformedValues;

    RecordDecoder(Map<String, String> config, WorkerConfig worker, WorkersPlugins plugins) {
        this.config = config;
        this.worker = worker;
        this.plugins = plugins;
        this.keys = converter("key.converter", true);
        this.values = converter(VALUE, false);
        this.headers =
                converter(HeaderConverter.class, "header.converter", HeaderConverter::config, (plugin, options) -> {
                    options.put("converter.type", "header");
                    plugin.configure(options);
                });
        this.transforms = RawOptions.list(config, "transforms").stream()
                .map(this::transform)
                .toList();
        this.passesMalformedValues = values.getClass().getName().equals(ExactJsonConverter.class.getName())
                && MalformedValues.reachTask(config);
    }

    /**
     * Returns the record for the sink, or empty if a transform drops it.
     *
     * @throws RecordException if a converter or a transform fails
     */
    Optional<SinkRecord> decode(ConsumerRecord<byte[], byte[]> raw) {
        Optional<SinkRecord> record = Optional.of(sinkRecord(raw, stage(VALUE, () -> valueForTask(raw))));
        for (UnaryOperator<SinkRecord> transform : transforms) {
            record = record.map(transform);
        }
        return record.map(decoded -> flagIfRestamped(raw, decoded));
    }

    private SchemaAndValue valueForTask(ConsumerRecord<byte[], byte[]> raw) {
        try {
            return values.toConnectData(raw.topic(), raw.headers(), raw.value());
        } catch (DataException e) {
            if (passesMalformedValues) {
                return MalformedValues.of(raw.value(), e);
            }
            throw e;
        }
    }

    /**
     * Wraps a record whose timestamp a dead letter queue has replaced, so that the sink can tell. This comes after the
     * transforms, because they return records of the plain class.
     */
    private static SinkRecord flagIfRestamped(ConsumerRecord<byte[], byte[]> raw, SinkRecord decoded) {
        return RecordPosition.isRestamped(raw) ? new RestampedRecord(decoded) : decoded;
    }

    /**
     * Returns the record without its value, for reading an ID from its key or headers. It is empty if a transform could
     * change the ID.
     */
    Optional<SinkRecord> withoutValue(ConsumerRecord<byte[], byte[]> raw) {
        return transforms.isEmpty()
                ? unlessInvalid(() -> Optional.of(flagIfRestamped(raw, sinkRecord(raw, SchemaAndValue.NULL))))
                : Optional.empty();
    }

    /** Returns the result of decoding, or empty if a converter or a transform fails. */
    static <T> Optional<T> unlessInvalid(Supplier<Optional<T>> decoding) {
        try {
            return decoding.get();
        } catch (RecordException e) {
            return Optional.empty();
        }
    }

    String converterName(String option) {
        return converterOptions(option).get("").replaceFirst(".*\\.", "");
    }

    /** Returns whether the converter that this option names takes text as a person would type it. */
    boolean readsText(String option) {
        return TEXT_CONVERTER.matcher(converterName(option)).find();
    }

    /**
     * Returns whether values are read as text, and no option configures the converter with an encoding other than
     * UTF-8.
     */
    boolean readsUtf8() {
        return readsText(VALUE)
                && !converterName(VALUE).contains("ByteArray")
                && converterOptions(VALUE).entrySet().stream()
                        .filter(option -> option.getKey().endsWith(".encoding"))
                        .allMatch(option -> option.getValue().strip().matches("(?i)UTF-?8"));
    }

    /** Returns whether values are read as JSON Schema, whose ID can be in the value or in a header. */
    boolean readsJsonSchema() {
        return converterName(VALUE).toLowerCase(Locale.ROOT).contains("jsonschema");
    }

    SchemaAndValue value(ConsumerRecord<byte[], byte[]> raw) {
        return stage(VALUE, () -> values.toConnectData(raw.topic(), raw.headers(), raw.value()));
    }

    SchemaAndValue key(ConsumerRecord<byte[], byte[]> raw) {
        return stage(RecordInspector.KEY_STAGE, () -> keys.toConnectData(raw.topic(), raw.headers(), raw.key()));
    }

    private SinkRecord sinkRecord(ConsumerRecord<byte[], byte[]> raw, SchemaAndValue value) {
        SchemaAndValue key = key(raw);
        ConnectHeaders converted = new ConnectHeaders();
        for (Header header : raw.headers()) {
            Supplier<SchemaAndValue> converting =
                    () -> headers.toConnectHeader(raw.topic(), header.key(), header.value());
            converted.add(header.key(), stage("header.converter", converting));
        }
        return new SinkRecord(
                raw.topic(),
                raw.partition(),
                key.schema(),
                key.value(),
                value.schema(),
                value.value(),
                raw.offset(),
                raw.timestamp() < 0 ? null : raw.timestamp(),
                raw.timestampType(),
                converted);
    }

    /**
     * Runs a converter or a transform. The message of its exception is left out, because it may quote the record. The
     * error's {@linkplain RecordException#reason reason} is the root cause, as a worker's stack trace would show it.
     */
    private static <T> T stage(String name, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw new RecordException(name + " fails with " + e.getClass().getSimpleName()
                            + detailOf(e).map(detail -> ": " + detail).orElseGet(() -> rootCauseOf(e)))
                    .withReason(StackTraces.rootCause(e));
        }
    }

    /**
     * Converters wrap every failure in the same exception, so only its cause distinguishes an invalid record from
     * invalid credentials.
     */
    private static String rootCauseOf(Throwable failure) {
        Throwable root = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .reduce(failure, (outer, inner) -> inner);
        return root.getClass().equals(failure.getClass())
                ? ""
                : ", caused by " + root.getClass().getSimpleName();
    }

    /**
     * The messages of {@link ExactJsonConverter} quote no value, so they are shown. Of other messages only the line and
     * column are.
     */
    private static Optional<String> detailOf(RuntimeException failure) {
        boolean isFromExactConverter = failure instanceof DataException
                && Arrays.stream(failure.getStackTrace())
                        .limit(1)
                        .anyMatch(frame -> frame.getClassName().equals(ExactJsonConverter.class.getName()));
        return isFromExactConverter ? Optional.of(failure.getMessage()) : ConfigFiles.positionIn(failure);
    }

    private Converter converter(String option, boolean isKey) {
        return converter(
                Converter.class, option, Converter::config, (plugin, options) -> plugin.configure(options, isKey));
    }

    /**
     * Returns a converter's options by the rest of their names: its class under the empty name, and the others under
     * names such as {@code .schemas.enable}. A connector that specifies a converter inherits none of the worker's
     * options for it.
     */
    private Map<String, String> converterOptions(String option) {
        return config.containsKey(option) ? ConfigFiles.under(option, config) : worker.under(option);
    }

    private <T> T converter(
            Class<T> kind,
            String option,
            Function<T, ConfigDef> definition,
            BiConsumer<T, Map<String, String>> configure) {
        Map<String, String> options = converterOptions(option);
        if (!options.containsKey("")) {
            throw CommandException.usage("the connector uses the worker's " + option + "; specify --worker-config");
        }
        return plugins.create(kind, options.get("").trim(), ConfigFiles.under(".", options), definition, configure);
    }

    @SuppressWarnings("unchecked") // A transform returns the kind of record that it is given.
    private UnaryOperator<SinkRecord> transform(String name) {
        Map<String, String> options = ConfigFiles.under("transforms." + name + ".", config);
        Optional<Predicate<SinkRecord>> condition =
                Optional.ofNullable(options.remove("predicate")).map(this::predicate);
        boolean negate = Boolean.parseBoolean(options.remove("negate"));
        String type = RawOptions.text(options, "type");
        Transformation<SinkRecord> transform =
                plugins.create(Transformation.class, type, options, plugin -> plugin.config(), Configurable::configure);
        return record -> stage(
                "transform " + name,
                () -> condition.isEmpty() || condition.get().test(record) != negate ? transform.apply(record) : record);
    }

    @SuppressWarnings("unchecked") // A predicate takes any kind of record.
    private Predicate<SinkRecord> predicate(String name) {
        Map<String, String> options = ConfigFiles.under("predicates." + name + ".", config);
        String type = RawOptions.text(options, "type");
        return plugins.create(Predicate.class, type, options, plugin -> plugin.config(), Configurable::configure);
    }
}
