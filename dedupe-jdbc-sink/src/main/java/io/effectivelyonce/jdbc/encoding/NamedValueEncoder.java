package io.effectivelyonce.jdbc.encoding;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.sink.MemoryErrorClassifier;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes values, and adds the name of their column or parameter to errors and warnings. This class is thread-safe. */
public final class NamedValueEncoder {
    private static final Logger LOG = LoggerFactory.getLogger(NamedValueEncoder.class);

    private final Predicate<SelectedValue> decodesJson;
    private final boolean knowsZone;
    private final boolean acceptsNonFinite;
    private final boolean acceptsRounding;
    private final Set<List<String>> loggedNamesAndWarnings = ConcurrentHashMap.newKeySet();

    /**
     * @param decodesJson whether logical types within JSON values, such as Debezium's timestamps, are decoded as the
     *     other sinks decode them
     * @param knowsZone whether the connector says which zone a timestamp without an offset has
     * @param acceptsNonFinite whether any record may have NaN or infinity for a numeric type
     * @param acceptsRounding whether a value may suffer any {@link ValueLoss}
     */
    public NamedValueEncoder(
            Predicate<SelectedValue> decodesJson,
            boolean knowsZone,
            boolean acceptsNonFinite,
            boolean acceptsRounding) {
        this.decodesJson = decodesJson;
        this.knowsZone = knowsZone;
        this.acceptsNonFinite = acceptsNonFinite;
        this.acceptsRounding = acceptsRounding;
    }

    /**
     * Returns the text to bind, or null for a null value.
     *
     * @throws RecordException if the type can't represent the value
     */
    public String of(SelectedValue selected, ColumnType type, Supplier<String> name) {
        return of(selected, type, /* isReplicated= */ false, name);
    }

    /**
     * Returns the text to bind, or null for a null value.
     *
     * @param isReplicated whether the value comes from a source table's column, so that NaN is what that column holds
     */
    public String of(SelectedValue selected, ColumnType type, boolean isReplicated, Supplier<String> name) {
        try {
            String text = type.encode(selected, decodesJson.test(selected), loss -> {
                if (!acceptsRounding) {
                    loss.rejectIfUndeclared(type);
                }
            });
            if (text != null && !knowsZone) {
                type.requireZone(selected, text);
            }
            if (text != null && !isReplicated && !acceptsNonFinite) {
                type.requireFinite(selected, text);
            }
            return text != null && knowsZone && type.usesSessionZone()
                    ? LocalTimestamps.withoutOffset(selected.schema(), text)
                    : text;
        } catch (RecordException error) {
            throw error.withContext(name.get());
        } catch (StackOverflowError | OutOfMemoryError e) {
            throw MemoryErrorClassifier.exception(e).withContext(name.get());
        }
    }

    /** Logs a warning unless the task has logged the same one under that name, so that none hides another. */
    public void warnOnceOfEach(String name, String warning) {
        if (loggedNamesAndWarnings.add(List.of(name, warning))) {
            LOG.warn("{}: {}", PrintedSql.of(name), PrintedSql.of(warning));
        }
    }
}
