package io.effectivelyonce.cli.sink;

import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** Writes chosen events with a task of their sink that runs in the command. No topic and no other connector sees them. */
public final class Redelivery implements AutoCloseable {
    private static final Duration PER_RECORD = Duration.ofMinutes(1);

    private final Sink sink;
    private final DetachedTask task;

    public Redelivery(Sink sink, boolean appliesTooOld) {
        sink.requireWorkersVersion();
        this.sink = sink;
        this.task = sink.inspector().startTask(appliesTooOld);
    }

    public DetachedTask.Result write(Event event) {
        Optional<SinkRecord> record;
        try {
            record = sink.events().decode(event.raw());
        } catch (RecordException e) {
            return new DetachedTask.Result(Outcome.REJECTED, e.getMessage());
        }
        return record.map(decoded -> task.write(decoded, PER_RECORD))
                .orElseGet(() -> new DetachedTask.Result(Outcome.FILTERED, ""));
    }

    @Override
    public void close() {
        task.close();
    }
}
