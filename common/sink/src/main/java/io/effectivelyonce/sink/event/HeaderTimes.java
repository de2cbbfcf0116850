package io.effectivelyonce.sink.event;

import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Detects a timestamp that Connect's default header converter has parsed. That converter ignores the trailing Z, and
 * interprets the timestamp in the worker's time zone. The value isn't corrected, because stored claims and versions
 * depend on it.
 */
public final class HeaderTimes {
    private HeaderTimes() {}

    /**
     * Returns whether the value is a header's time that was read in a zone other than UTC. The header converter uses
     * Connect's schema constants, whereas a field that a transform has copied has a schema from the value converter.
     */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isShifted(Selector from, SelectedValue time) {
        return from.root() == SelectorRoot.HEADER
                && (time.schema() == Timestamp.SCHEMA || time.schema() == Date.SCHEMA)
                && !ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC);
    }
}
