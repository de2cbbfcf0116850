package io.effectivelyonce.sink.filter;

import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.selector.QuotedText;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each filtered record type once. The message is not a warning, because most sinks handle only some types, and
 * {@link TypeMatcher} detects a different spelling of a listed type. Only the task thread uses this class.
 */
public final class FilteredTypeLog {
    private static final Logger LOG = LoggerFactory.getLogger(FilteredTypeLog.class);
    private static final int MAX_TYPES = 50;

    /**
     * Only a type that matches this pattern is logged, because other text may be personal data or contain a line break.
     */
    private static final Pattern TYPE_NAME = Pattern.compile("[\\p{L}\\p{N} .,_:/$+=-]{0,120}");

    private final String option;
    private final Set<String> logged = new HashSet<>();

    /** @param option the option that lists the wanted types */
    public FilteredTypeLog(String option) {
        this.option = option;
    }

    /** Returns whether a record's type may be logged. */
    static boolean isTypeName(String type) {
        return TYPE_NAME.matcher(QuotedText.unquoted(type)).matches();
    }

    /** This method must be called with each record that was filtered because a condition doesn't hold. */
    public void add(SinkRecord record, TypeCondition condition) {
        if (logged.size() == MAX_TYPES) {
            return;
        }
        String found = condition.describe(record);
        if (logged.add(found)) {
            LOG.info(
                    "{}: the record is counted as filtered, because it has {}, so {} doesn't match it. {} not logged.",
                    Coordinates.of(record),
                    found,
                    option,
                    logged.size() == MAX_TYPES ? "Further types are" : "Others like it are");
        }
    }
}
