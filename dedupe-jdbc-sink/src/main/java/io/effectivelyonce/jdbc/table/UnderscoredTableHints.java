package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suggests a fix when a table is missing but exists under the name that Debezium's sink uses, with underscores for the
 * topic's dots. The usual fixes would then create a second table, and leave the rows of the first one behind.
 */
final class UnderscoredTableHints {
    private static final Logger LOG = LoggerFactory.getLogger(UnderscoredTableHints.class);

    private UnderscoredTableHints() {}

    /** Returns the whole message for a missing table, or empty if there is no table with underscores either. */
    static Optional<String> problem(TableModeContext context, TableName missing) throws SQLException {
        Optional<String> topic = context.config().tables().topicOf(missing);
        Optional<TableName> other =
                topic.flatMap(context.config().tables()::withUnderscores).filter(name -> !name.equals(missing));
        if (other.isEmpty() || !context.kind().database().exists(context.connection(), other.get())) {
            return Optional.empty();
        }
        // A fixed name would send the records of all topics to this table.
        String fix = context.config().topics().size() == 1
                ? "set " + TableModeOptions.TABLE_NAME_FORMAT + "=" + other.get()
                : renaming(topic.get());
        return Optional.of("table " + missing + " does not exist, but " + other.get()
                + " does, as Debezium's sink names it; to write there, " + fix);
    }

    /** The table is created all the same, because a second table may be what the user wants. */
    static void warnOfSecond(String problem) {
        LOG.warn("{} creates a second table: {}", TableModeOptions.AUTO_CREATE, PrintedSql.of(problem));
    }

    private static String renaming(String topic) {
        int parts = topic.split("\\.", -1).length;
        return "add Kafka's transform RegexRouter with regex=" + String.join("[.]", Collections.nCopies(parts, "(.*)"))
                + " and replacement="
                + IntStream.rangeClosed(1, parts).mapToObj(part -> "$" + part).collect(Collectors.joining("_"));
    }
}
