package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.advice.Advice;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Holds the findings of {@link StatusQuery} about one connector: its health, its lag, further notices and metrics. */
public final class ConnectorStatus {
    /**
     * The gauges that are known for some connectors. The constants' names appear in the JSON and in the Prometheus
     * output.
     */
    enum Gauge {
        OPEN_DEAD_LETTERS,
        REQUESTS_IN_DOUBT,
        QUARANTINED_ROWS,
        RETENTION_LEFT_SECONDS,
        BACKLOG_SECONDS
    }

    final Connector connector;
    final Map<Notice.Kind, Notice> notices = new EnumMap<>(Notice.Kind.class);
    final Map<Gauge, Long> gauges = new EnumMap<>(Gauge.class);
    final List<String> advice = new ArrayList<>();
    /** Null until {@link StatusQuery} has run the checks, which meanwhile fill the other fields. */
    Health health;

    Optional<Long> lag = Optional.empty();

    ConnectorStatus(Connector connector) {
        this.connector = connector;
    }

    /** Returns whether the connector should run, and has a task that runs on no worker. */
    boolean lacksWorker() {
        List<String> tasks = connector.taskStates();
        // The polling source is called stuck if rows wait for such a task.
        return isStalled()
                && (tasks.contains("UNASSIGNED") || (health.state() == Health.State.UNASSIGNED && !tasks.isEmpty()));
    }

    /**
     * Returns whether the connector delivers nothing, although it hasn't failed and nobody has paused or stopped it. A
     * running sink without lag has nothing to deliver, as before the first event has created its topic.
     */
    boolean isStalled() {
        boolean holdsUpEvents = health.state() == Health.State.STUCK && !lag.equals(Optional.of(0L));
        return (holdsUpEvents || health.state() == Health.State.UNASSIGNED)
                && !connector.mayNeedNoTask()
                && !connector.is("PAUSED")
                && !connector.is("STOPPED");
    }

    /** Adds a notice that makes {@code status} exit with 1. */
    void addUrgent(Notice.Kind kind, String text) {
        add(kind, text, /* urgent= */ true);
    }

    /** Adds a notice that doesn't change the exit code. */
    void addNonUrgent(Notice.Kind kind, String text) {
        add(kind, text, /* urgent= */ false);
    }

    void add(Notice.Kind kind, String text, boolean urgent) {
        add(new Notice(kind, text, urgent));
    }

    /** Reports a check that is skipped because the CLI uses the operator's credentials and lacks the worker's files. */
    void addUnchecked(String what) {
        addNonUrgent(Notice.Kind.NOT_CHECKED, what + ", without the worker's secrets and settings");
    }

    /** Notices of one kind are joined, because each kind is one line of the text and one member of the JSON. */
    void add(Notice notice) {
        notices.merge(notice.kind(), notice, Notice::join);
    }

    /** Settings that lose data need attention, whereas the other findings are only advice. */
    void add(Advice found) {
        if (!found.dataLoss().isEmpty()) {
            addUrgent(Notice.Kind.UNSAFE, String.join("; ", found.dataLoss()));
        }
        found.lines().stream().filter(line -> !found.dataLoss().contains(line)).forEach(advice::add);
    }

    boolean isUrgent(Notice.Kind kind) {
        return notices.containsKey(kind) && notices.get(kind).urgent();
    }

    public boolean hasAdvice() {
        return !advice.isEmpty();
    }

    public boolean isFine() {
        return !health.needsAttention() && notices.values().stream().noneMatch(Notice::urgent);
    }

    /**
     * Returns the connector's row of the output. A healthy connector gets a single line, unless advice is requested.
     */
    public ReportRow row(boolean withAdvice) {
        List<String> tasks = connector.taskStates();
        String running = Collections.frequency(tasks, "RUNNING") + "/" + tasks.size();
        ReportRow row = new ReportRow()
                .cell("connector", connector)
                .cell("state", health.state())
                .cell("tasks", connector.status().map(known -> running))
                .cell("lag", lag)
                .cell("since", health.since());
        if (withAdvice
                || !isFine()
                || health.isAlwaysShown()
                || notices.values().stream().anyMatch(Notice::isAlwaysShown)) {
            row.below("why", health.why()).continued("why", connector.linesToPaste());
            row.below("do", health.fix());
            notices.values().stream()
                    .filter(notice -> withAdvice || notice.isAlwaysShown() || notice.kind() == Notice.Kind.RATE)
                    .forEach(notice -> row.below(Texts.word(notice.kind()), notice.text()));
        }
        if (withAdvice) {
            row.sentences("advice", advice);
        }
        gauges.forEach((gauge, value) -> row.field(Texts.word(gauge), value));
        return row;
    }
}
