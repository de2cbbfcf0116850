package io.effectivelyonce.source;

import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.table.Advice;
import io.effectivelyonce.source.table.Grants;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.ReadRows;
import io.effectivelyonce.source.table.RouterCheck;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigValue;

/**
 * Checks a configuration against the database. It runs the task's own statements without matching any rows, and rolls
 * them back.
 */
final class OutboxValidator {

    private final SourceConfig config;
    private final DatabaseCheck database;
    private volatile List<String> advice = List.of();

    private OutboxValidator(Map<String, String> props, Duration stepTimeout) {
        this.config = SourceConfig.of(props);
        this.database = new DatabaseCheck(config.connection(), stepTimeout);
    }

    /**
     * Connect's answer has no place for a warning, so the advice becomes the recommended values of the option that
     * turns this check on. That option is then hidden, so that no form offers the advice as a choice.
     */
    static Config validate(Map<String, String> configured, Duration stepTimeout) {
        List<String> advice = new ArrayList<>();
        Config result = SourceOptions.INSTANCE.validate(configured, accepted -> {
            OutboxValidator validator = new OutboxValidator(accepted.configured(), stepTimeout);
            Map<String, String> problems = validator.database.problems(validator::check);
            advice.addAll(validator.advice);
            return problems;
        });
        for (ConfigValue value : result.configValues()) {
            if (value.name().equals(ServerCheck.ENABLED) && !advice.isEmpty()) {
                value.recommendedValues(List.copyOf(advice));
                value.visible(false);
            }
        }
        return result;
    }

    private void check(Connection connection) throws SQLException {
        database.run(connection, SourceOptions.TABLE, "checking the access to " + config.table(), () -> {
            try {
                return problem(connection, Dialects.of(config).describe(connection, config));
            } catch (OptionException e) {
                database.add(Map.of(e.option(), e.getMessage()));
                return Optional.empty();
            } catch (SQLException e) {
                return Optional.of(Grants.explain(e, connection, Dialects.of(config), config)
                        .orElseThrow(() -> e));
            }
        });
    }

    private Optional<String> problem(Connection connection, Outbox outbox) throws SQLException {
        Optional<String> hidden = outbox.visibilityProblem(connection);
        if (hidden.isPresent()) {
            return hidden;
        }
        OutboxTable<?> table = outbox.table();
        String name = table.name().sql();
        if (config.condition().isPresent()) {
            tryOption(
                    connection,
                    SourceOptions.CONDITION,
                    "SELECT 1 FROM " + name + " WHERE " + table.rows().pending() + " LIMIT 0");
        }
        if (config.assignments().isPresent()) {
            tryOption(
                    connection,
                    SourceOptions.ASSIGNMENTS,
                    "UPDATE " + name + " SET " + table.rows().publishingAssignments() + " WHERE false");
        }
        outbox.read(connection, new ChangeEvents(config.name(), outbox).rowSchema(), 0);
        outbox.updater().setAsPublished(connection, ReadRows.NONE);
        if (config.deletesLater()) {
            outbox.deleteExpired(connection, 0);
        }
        Advice advisor = new Advice(outbox, Dialects.of(config), config);
        List<String> notes = new ArrayList<>();
        advisor.plan(connection).ifPresent(notes::add);
        notes.addAll(advisor.onChoices(connection));
        notes.addAll(advisor.firstWarnings(connection));
        advice = notes;
        Optional<String> problem = outbox.state().problem(connection);
        if (problem.isEmpty() && !outbox.state().isOwner(connection)) {
            problem = advisor.takeoverRefusal(connection);
        }
        return problem.or(() -> new RouterCheck(table, config).validationFailure());
    }

    /** Blames the option for what the server says of its SQL. No row is read, so the message has no values. */
    private void tryOption(Connection connection, String option, String statement) throws SQLException {
        try {
            Sql.execute(connection, statement);
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.beforeAnyRecord(config.connection().kind(), "trying it", e);
            if (failure.kind() != DatabaseException.Kind.CONFIGURATION
                    || failure.reason() == FailureCause.NO_PRIVILEGE) {
                throw e;
            }
            throw new OptionException(option, failure.getMessage());
        }
    }
}
