package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The Connect workers, of which one at a time may be down. */
public final class Workers {
    private final List<ConnectWorker> all;
    /** The worker that is down or frozen; -1 if none is. */
    private int absent = -1;

    Workers(List<ConnectWorker> all) {
        this.all = List.copyOf(all);
    }

    /** The REST API of a worker that is running, or of the only worker. */
    ConnectRest rest() {
        return all.get(absent == 0 && all.size() > 1 ? 1 : 0).rest();
    }

    /** A worker. Faults that stop or kill it must do so in {@link #without}. */
    public ConnectWorker get(int number) {
        return all.get(number);
    }

    /** The worker's id in the status of a task. */
    public String id(int number) {
        return get(number).url().replace("http://", "");
    }

    /** The number of the worker that has the first task of a sink. */
    public int ofFirstTask(Sink sink) {
        return rest().status(sink.name()).at("/tasks/0/worker_id").asText().equals(id(0)) ? 0 : 1;
    }

    /**
     * Runs an action during which this worker is down or frozen, and returns its result. Requests go to another worker
     * meanwhile.
     */
    public boolean without(int number, BooleanSupplier action) {
        absent = number;
        try {
            return action.getAsBoolean();
        } finally {
            absent = -1;
        }
    }
}
