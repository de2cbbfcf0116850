package io.effectivelyonce.jdbc.statement;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs how each statement is sent when a task first connects, and again if that changes. The writers of a task share one. */
public final class ExplanationLog {
    private static final Logger LOG = LoggerFactory.getLogger(ExplanationLog.class);

    private List<StatementExplanation> logged = List.of();

    public synchronized void update(List<StatementExplanation> explanations) {
        explanations.stream().filter(each -> !logged.contains(each)).forEach(each -> LOG.info("{}", each));
        logged = explanations;
    }
}
