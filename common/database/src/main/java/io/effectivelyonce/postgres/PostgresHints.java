package io.effectivelyonce.postgres;

import io.effectivelyonce.database.ConnectionOptionNames;
import io.effectivelyonce.database.SqlStateHints;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Chooses the advice to show an operator for a PostgreSQL error, based on its SQLSTATE. */
final class PostgresHints {
    private static final String LOCKS = "find the session that holds the lock (pg_locks, pg_stat_activity)";
    private static final String LOG = "check the server's log";

    private final Map<String, String> byClass;
    private final Map<String, String> byState = new HashMap<>(
            Map.of(
                    "2200H", "raise the sequence's limit, or give its column a wider type",
                    "23505", "use setval to move the column's sequence past the highest value",
                    "23514", "add the missing partition",
                    "25P03", "the server ended an idle transaction; check the load of the worker",
                    "40001", "another session changed the same rows; if this continues, find out which one",
                    "53100", "free up space on the server's disk",
                    "53300", "close other sessions, or raise max_connections",
                    "53400", "raise the limit on the server",
                    "55P03", LOCKS,
                    "42501",
                            "grant the role the missing privilege, which can be SELECT for the columns in WHERE or ON CONFLICT"));

    PostgresHints(ConnectionOptionNames options) {
        String network = SqlStateHints.network(options);
        String login = "correct " + options.user() + " and " + options.password()
                + ", or the server's access rules (pg_hba.conf); the options are read again at each attempt, also from"
                + " config providers";
        String pooler = "a pooler in transaction mode needs " + options.driverPrefix()
                + "prepareThreshold=0, or must track prepared statements itself";
        this.byClass = Map.of(
                "08", network, "28", login, "57", network, "58", "check the server's log and its disk", "XX", LOG);
        byState.put("08004", login);
        byState.put(
                "08P01",
                "correct the setting that the pooler reports: " + options.user() + ", " + options.password()
                        + " or the database in "
                        + options.url()
                        + ", which are read again at each attempt. If it is a startup parameter, remove "
                        + options.driverPrefix() + "currentSchema and " + options.driverPrefix()
                        + "options, and set it for the role with ALTER ROLE ... SET");
        byState.put(
                "42704",
                "check the server's log for the unknown object; define a missing setting with ALTER ROLE ... SET");
        byState.put("3D000", "correct the database's name in " + options.url());
        byState.put("26000", pooler);
        byState.put("42P05", pooler);
        byState.put(
                "55000",
                "check the server's log; if the table is in a publication, it needs a primary key or another REPLICA"
                        + " IDENTITY for updates and deletes");
        byState.put(
                "25006",
                "the server is a standby or read-only; make " + options.url()
                        + " point to the primary, for instance with several hosts and targetServerType=primary");
    }

    Optional<String> of(String state) {
        return state.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(byState.getOrDefault(state, byClass.get(state.substring(0, 2))));
    }
}
