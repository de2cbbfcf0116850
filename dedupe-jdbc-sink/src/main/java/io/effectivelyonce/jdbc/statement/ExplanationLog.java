package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs how events are committed and how each statement is sent, when a task first connects and again whenever that
 * changes. The writers of a task share one instance.
 */
public final class ExplanationLog {
    private static final Logger LOG = LoggerFactory.getLogger(ExplanationLog.class);

    private List<String> logged = List.of();

    public synchronized void update(Statements statements, JdbcSinkConfig config) {
        Optional<BatchRestriction> shared = statements.batchRestriction();
        List<String> lines = new ArrayList<>();
        // Table mode logs this line separately for each table.
        if (config.table().isEmpty()) {
            lines.add(config.transactionPerEvent().explain(shared));
        }
        if (shared.isEmpty()) {
            statements.explain(config.runOrder()).forEach(each -> lines.add(each.toString()));
        }
        lines.stream().filter(line -> !logged.contains(line)).forEach(LOG::info);
        logged = lines;
    }
}
