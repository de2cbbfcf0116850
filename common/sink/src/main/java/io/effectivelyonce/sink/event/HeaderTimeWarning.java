package io.effectivelyonce.sink.event;

import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once of a time that Connect's default header converter has parsed. That converter ignores the Z at the end, and
 * reads the time in the worker's zone. The time isn't corrected, because stored claims depend on it.
 */
public final class HeaderTimeWarning {
    private static final Logger LOG = LoggerFactory.getLogger(HeaderTimeWarning.class);

    private final Selector from;
    private final AtomicBoolean warned = new AtomicBoolean();

    public HeaderTimeWarning(Selector from) {
        this.from = from;
    }

    /** Returns whether the value is a header's timestamp that was read in a zone other than UTC. */
    static boolean isShifted(Selector from, Object value) {
        return value instanceof Date
                && from.root() == SelectorRoot.HEADER
                && !ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC);
    }

    public void check(Object value) {
        if (!warned.get() && isShifted(from, value) && !warned.getAndSet(true)) {
            LOG.warn(
                    "The header converter reads the time at {} in this worker's zone {} instead of UTC. A worker in another zone can"
                            + " make a repeated event seem new. Let the producer send milliseconds since 1970, or run all workers with"
                            + " -Duser.timezone=UTC. Either shifts the times once, so first let the sink catch up, and"
                            + " pause the producers for as long as the zone's offset. Another zone also shifts the times of the"
                            + " earlier records, so never replay or re-drive those afterwards",
                    from,
                    ZoneId.systemDefault());
        }
    }
}
