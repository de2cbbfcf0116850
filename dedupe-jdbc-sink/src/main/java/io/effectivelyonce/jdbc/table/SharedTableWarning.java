package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.RowChange;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Warns if a topic of another task has the same table as a topic of this task, because their names were shortened. It
 * stops nothing, because the other topic may have been renamed to this one, or may have other keys.
 */
public final class SharedTableWarning {

    /**
     * Reads the topics for which any task of the connector has stored an offset, including those it no longer reads.
     */
    public interface WrittenTopics {
        List<String> read() throws SQLException;
    }

    private final TableModeContext context;
    private final WrittenTopics writtenTopics;
    private final Set<TableName> checked = new HashSet<>();

    SharedTableWarning(TableModeContext context, WrittenTopics writtenTopics) {
        this.context = context;
        this.writtenTopics = writtenTopics;
    }

    /** Checks each table when the session first writes it. Must be called between transactions. */
    void check(List<RowChange> changes) throws SQLException {
        TableConfig config = context.config();
        // Validation has compared the topics that the configuration lists.
        if (config.tables().constant() || !config.topics().isEmpty()) {
            return;
        }
        for (RowChange change : changes) {
            if (checked.add(change.table())) {
                List<String> topics = context.readAndRollBack(writtenTopics::read).stream()
                        .filter(config.topicNames()::isSubscribed)
                        .map(config.topicNames()::of)
                        .flatMap(Optional::stream)
                        .toList();
                config.tables()
                        .collision(change.table(), topics)
                        .ifPresent(problem -> config.encoder()
                                .warnOnce(
                                        "Rows of two topics can overwrite each other in table " + change.table(),
                                        problem));
            }
        }
    }
}
