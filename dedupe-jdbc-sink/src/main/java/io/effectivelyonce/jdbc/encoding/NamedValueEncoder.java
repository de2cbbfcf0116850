package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.sink.MemoryErrorClassifier;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.apache.kafka.connect.storage.StringConverter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes values, and adds the name of their column or parameter to errors and warnings. This class is thread-safe. */
public final class NamedValueEncoder {
    private static final Logger LOG = LoggerFactory.getLogger(NamedValueEncoder.class);

    private final Predicate<SelectedValue> decodesJson;
    private final boolean knowsZone;
    private final boolean knowsHeaderConverter;
    private final Set<String> warnedNames = ConcurrentHashMap.newKeySet();
    private final Set<List<String>> loggedNamesAndWarnings = ConcurrentHashMap.newKeySet();

    /**
     * @param decodesJson whether logical types within JSON values, such as Debezium's timestamps, are decoded as the
     *     other sinks decode them
     * @param knowsZone whether the connector says which zone a time without an offset has
     * @param knowsHeaderConverter whether the connector names its header converter, and so has chosen what that does
     */
    public NamedValueEncoder(Predicate<SelectedValue> decodesJson, boolean knowsZone, boolean knowsHeaderConverter) {
        this.decodesJson = decodesJson;
        this.knowsZone = knowsZone;
        this.knowsHeaderConverter = knowsHeaderConverter;
    }

    /**
     * Returns the text to bind, or null for a null value.
     *
     * @throws RecordException if the type can't represent the value
     */
    public String of(SelectedValue selected, ColumnType type, Supplier<String> name) {

        try {
            String text =
                    type.encode(selected, decodesJson.test(selected), warning -> warnOnceOfEach(name.get(), warning));
            if (text != null && !knowsZone) {
                type.requireZone(selected, text);
            }
            return text;
        } catch (RecordException error) {
            throw error.withContext(name.get());
        } catch (StackOverflowError | OutOfMemoryError e) {
            throw MemoryErrorClassifier.exception(e).withContext(name.get());
        }
    }

    /**
     * Stops the task at the value of a header that the worker's header converter may have changed. Connect's default
     * one rounds 1234567.89 to a float, reads a time in the worker's zone, and turns 01067 into a number.
     *
     * @param asText whether the value is written as text, which any conversion can change
     */
    public void requireUnchangedHeader(Object value, boolean asText, Supplier<String> name) {
        boolean isConverted = value != null && !(value instanceof String) && !ConnectValues.isBytes(value);
        if (isConverted && !knowsHeaderConverter && (asText || isInexact(value))) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    name.get() + ": the worker's header converter has converted the header, which can round a number,"
                            + " drop leading zeros or shift a time; set header.converter="
                            + StringConverter.class.getName() + " on the connector. That changes keys and versions if"
                            + " rows are found by such a header, or if a version is a header with a time, which gets"
                            + " another unit. Then first correct the stored ones, or keep them with header.converter="
                            + SimpleHeaderConverter.class.getName());
        }
    }

    private static boolean isInexact(Object value) {
        if (value instanceof Map<?, ?> map) {
            return isInexact(map.values());
        }
        return value instanceof Collection<?> elements
                ? elements.stream().anyMatch(NamedValueEncoder::isInexact)
                : value instanceof Float || value instanceof Double || value instanceof Date;
    }

    /** Logs a warning unless the task has logged the same one under that name, so that none hides another. */
    public void warnOnceOfEach(String name, String warning) {
        if (loggedNamesAndWarnings.add(List.of(name, warning))) {
            LOG.warn("{}: {}", PrintedSql.of(name), PrintedSql.of(warning));
        }
    }

    /** Logs a warning about the values of a column or a parameter, unless the task has logged one under that name. */
    public void warnOnce(String name, String warning) {
        if (warnedNames.add(name)) {
            LOG.warn("{}: {}", PrintedSql.of(name), PrintedSql.of(warning));
        }
    }
}
