package io.effectivelyonce.delivery.table;

import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseError;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.SqlStateHints;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks whether requests can be recorded in the delivery table, without changing the database. */
public final class DeliveryTableValidator {
    /** The prefixes of the options whose defaults would look like an edit of the stored options. */
    private static final String[] OPTIONS_OF_IDS = {
        DeliveryOptions.CONSUMER,
        "event.",
        "idempotency.",
        "webhook.",
        "credentials.",
        "key.",
        "value.",
        "header.",
        "previous."
    };

    private DeliveryTableValidator() {}

    /** Returns the problems that remain however the user corrects the rejected options, by the key that causes them. */
    public static Map<String, String> independentProblems(
            DeliveryConfig sink, AcceptedOptions accepted, String application, Duration stepTimeout) {
        if (!accepted.areValid(DeliveryOptions.TABLE, "delivery.connection.")
                || sink.deliveryTable().isEmpty()) {
            return Map.of();
        }
        Map<String, String> problems = new TreeMap<>(problems(sink, application, stepTimeout));
        if (!accepted.areValid(OPTIONS_OF_IDS)) {
            problems.keySet().removeIf(option -> option.startsWith("previous."));
        }
        return problems;
    }

    private static Map<String, String> problems(DeliveryConfig sink, String application, Duration stepTimeout) {
        DeliveryTableConfig table = sink.deliveryTable().orElseThrow();
        try (Connection connection = ConnectionFactory.connectThroughPooler(
                table.connection(application).within(Math.toIntExact(stepTimeout.toSeconds())))) {
            DeliveryTable rows = DeliveryTable.of(table);
            Optional<String> problem =
                    rows.validate(connection, sink.ageLimits().retention().isPresent());
            if (problem.isPresent()) {
                return Map.of(DeliveryOptions.TABLE, problem.get());
            }
            Map<String, String> texts = new OptionRows(connection, rows).readAll();
            return sink.storedOptions()
                    .map(options -> options.problems(options.changes(texts)))
                    .orElse(Map.of());
        } catch (SQLException e) {
            DatabaseException failure =
                    SqlStateClassifier.beforeAnyRecord(table.database().kind(), "connecting to the delivery table", e);
            if (failure.reason() == FailureCause.NO_PRIVILEGE) {
                // Connect would hide this error under a URL that contains a config provider reference.
                return Map.of(
                        DeliveryOptions.TABLE,
                        "the role may not use the database in " + DeliveryOptions.URL + "; correct the database's name,"
                                + " or grant the role access to it, and SELECT, INSERT, UPDATE and DELETE on " + table);
            }
            return Map.of(
                    failure.is(DatabaseError.LoginProblem.WRONG_CREDENTIALS)
                            ? DeliveryOptions.USER
                            : DeliveryOptions.URL,
                    failure.getMessage() + fix(failure));
        }
    }

    /** The hint for a server that doesn't respond says that the task keeps trying, which a validation doesn't. */
    private static String fix(DatabaseException failure) {
        String hint = new SqlStateHints(DeliveryOptions.NAMES, Map.of()).of(failure);
        return hint.equals(SqlStateHints.network(DeliveryOptions.NAMES)) ? ServerCheck.FIX : "; " + hint;
    }
}
