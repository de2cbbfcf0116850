package io.effectivelyonce.compatibility.monitoring;

/** What happens to the monitoring itself, from the minute {@link #BEGIN} on. An alert must be right in spite of it. */
enum Disturbance {
    NONE(0, 0),

    /** One scrape of each target fails. */
    MISSED_SCRAPE(1, 2),

    /**
     * The worker doesn't answer for a minute, and has none of Connect's metrics for another one. Its counters begin at
     * 0 again, and {@code status} fails meanwhile.
     */
    WORKER_RESTART(2, 15),

    /** Each connector and task has no metrics for a minute, and then has new counters on another worker. */
    TASK_MOVE(1, 15),

    /** The service discovery forgets all targets for two minutes. */
    TARGET_DISAPPEARS(2, 3),

    /**
     * Prometheus scrapes and evaluates nothing, and forgets its alerts. At its start, it evaluates the rules once
     * before its first scrape.
     */
    PROMETHEUS_DOWN(40, 0);

    /** By then, the counts from before the first scrape are over an hour old, and raise no alert any more. */
    static final int BEGIN = 85;

    private final int minutes;
    private final int delay;

    Disturbance(int minutes, int delay) {
        this.minutes = minutes;
        this.delay = delay;
    }

    /** The first minute after the disturbance. */
    int end() {
        return BEGIN + minutes;
    }

    boolean lastsAt(int minute) {
        return minute >= BEGIN && minute < end();
    }

    /**
     * The minutes by which it may delay an alert. After an outage of Prometheus, the whole wait begins again instead.
     */
    int delay() {
        return delay;
    }
}
