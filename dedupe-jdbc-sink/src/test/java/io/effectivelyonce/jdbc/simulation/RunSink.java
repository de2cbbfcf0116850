package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.simulation.SimulatedSink;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Gives Connect the tasks of a run, and passes what Connect does with their records on to the checks. */
final class RunSink implements SimulatedSink {
    record Place(int partition, long offset) {
        static Place of(HeldRow row) {
            return new Place(row.partition(), row.offset());
        }

        static Place of(SinkRecord record) {
            return new Place(record.originalKafkaPartition(), record.originalKafkaOffset());
        }
    }

    private final Run run;
    private final JdbcSinkConfig config;
    private final Map<Place, Event> events = new HashMap<>();

    RunSink(Run run, JdbcSinkConfig config) {
        this.config = config;
        this.run = run;
    }

    void add(SinkRecord record, Event event) {
        events.put(Place.of(record), event);
    }

    private Event eventOf(SinkRecord record) {
        return events.get(Place.of(record));
    }

    Event eventOf(HeldRow row) {
        return events.get(Place.of(row));
    }

    @Override
    public SinkTask newTask(String name, SimulatedScheduler.Jvm jvm) {
        return new SimulatedTask(run, config, name, jvm);
    }

    @Override
    public boolean hasOutcome(SinkRecord record) {
        return run.checks.hasOutcome(eventOf(record));
    }

    @Override
    public void taskFailed(Throwable error) {
        run.checks.taskFailed(error);
    }

    @Override
    public void rejected(SinkRecord record, Throwable error) {
        if (error.getMessage().contains(RecordException.FOLLOWS)) {
            run.holds.followerReported(eventOf(record));
        } else {
            run.checks.rejected(eventOf(record), error);
        }
    }

    @Override
    public void inQueue(SinkRecord record) {
        run.checks.inQueue(eventOf(record));
        run.holds.inQueue(Place.of(record));
    }

    @Override
    public void delivered(SinkRecord record) {
        run.checks.delivered(eventOf(record));
    }

    @Override
    public void begunAnew(TopicPartition partition) {
        run.checks.begunAnew(partition.partition());
    }

    @Override
    public void wentBelowCommitted(TopicPartition partition, long offset) {
        if (!run.mayLoseCommits() && offset < run.storedOffset(partition)) {
            SimulatedSink.super.wentBelowCommitted(partition, offset);
        }
    }

    @Override
    public void disconnected(SimulatedScheduler.Jvm jvm) {
        run.database.disconnect(jvm);
    }
}
