package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.RecordException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fails the task if a topic of another task maps to the same table as a topic of this task, because their names were
 * shortened. The rows of the two topics would overwrite each other.
 */
public final class SharedTableCheck {

    /**
     * Reads the topics for which any task of the connector has stored an offset, including those it no longer reads.
     */
    public interface WrittenTopics {
        List<String> read() throws SQLException;
    }

    private final TableModeContext context;
    private final WrittenTopics writtenTopics;
    private final Set<TableName> checked = new HashSet<>();
    /** The topics with which the tables in {@link #checked} were compared. */
    private Set<String> compared = Set.of();

    SharedTableCheck(TableModeContext context, WrittenTopics writtenTopics) {
        this.context = context;
        this.writtenTopics = writtenTopics;
    }

    /**
     * Must be called in each transaction, because another task may begin to write at any time.
     *
     * @throws RecordException if the table of a change is shared
     */
    void check(List<RowChange> changes) throws SQLException {
        TableConfig config = context.config();
        // Validation has compared the topics that the configuration lists.
        if (config.tables().constant() || !config.topics().isEmpty()) {
            return;
        }
        Set<String> written = Set.copyOf(writtenTopics.read());
        if (!written.equals(compared)) {
            compared = written;
            checked.clear();
        }
        for (RowChange change : changes) {
            if (!checked.contains(change.table())) {
                List<String> topics = written.stream()
                        .filter(config.topicNames()::isSubscribed)
                        .map(config.topicNames()::of)
                        .flatMap(Optional::stream)
                        .toList();
                Optional<String> collision = config.tables().collision(change.table(), topics);
                if (collision.isPresent()) {
                    throw new RecordException(
                            RecordException.Reaction.FAIL,
                            collision.get() + ". If one topic has replaced the other, stop reading the old one");
                }
                checked.add(change.table());
            }
        }
    }
}
