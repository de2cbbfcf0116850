package io.effectivelyonce.database;

import java.util.Map;
import java.util.Optional;

/** Chooses the advice to show an operator for a database failure, based on the error code. */
public final class SqlStateHints {
    private static final String CORRECT = "correct it in the database or in the configuration";

    private final ConnectionOptionNames options;
    private final Map<String, String> more;

    /**
     * @param options the names of the connection options in messages
     * @param more the plugin's own hints, by PostgreSQL's SQLSTATE or MySQL's number
     */
    public SqlStateHints(ConnectionOptionNames options, Map<String, String> more) {
        this.options = options;
        this.more = more;
    }

    /** Returns the advice for a server that doesn't respond. */
    public static String network(ConnectionOptionNames options) {
        return "it continues automatically when the server responds; check the server, the network and "
                + options.url();
    }

    public String of(DatabaseException failure) {
        boolean noResponse = failure.sqlState().isEmpty() && failure.kind() != DatabaseException.Kind.CONFIGURATION;
        return Optional.ofNullable(more.get(failure.sqlState()))
                .or(() -> failure.hint(options))
                .orElse(noResponse ? network(options) : CORRECT);
    }
}
