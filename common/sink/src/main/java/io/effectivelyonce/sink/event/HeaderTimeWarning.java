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
 * reads the time in the worker's zone. The time isn't corrected, because stored versions and claims depend on it.
 */
public final class HeaderTimeWarning {
    private static final Logger LOG = LoggerFactory.getLogger(HeaderTimeWarning.class);

    private final Selector from;
    private final AtomicBoolean checked = new AtomicBoolean();

    public HeaderTimeWarning(Selector from) {
        this.from = from;
    }

    public void check(Object value) {
        if (value instanceof Date
                && from.root() == SelectorRoot.HEADER
                && !checked.getAndSet(true)
                && !ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)) {
            LOG.warn(
                    "The header converter reads the time at {} in this worker's zone {} instead of UTC. A change of"
                            + " summer time, or a worker in another zone, can make a newer event seem older or a repeated"
                            + " one seem new. Let the producer send milliseconds since 1970, or run all workers with"
                            + " -Duser.timezone=UTC. Either shifts the times once, so first let the sink catch up, and"
                            + " pause the producers for as long as the zone's offset. Another zone also shifts the times of the"
                            + " earlier records, so never replay or re-drive those afterwards",
                    from,
                    ZoneId.systemDefault());
        }
    }
}
