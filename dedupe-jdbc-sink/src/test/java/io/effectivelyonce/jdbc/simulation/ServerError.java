package io.effectivelyonce.jdbc.simulation;

import java.sql.SQLException;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * An error as PostgreSQL sends it, so that the real table of codes judges it.
 *
 * @param field one of the protocol's fields, such as n and the name of a constraint
 */
record ServerError(String state, String field) {
    SQLException exception() {
        return new PSQLException(new ServerErrorMessage("SERROR\0C" + state + "\0Mrefused\0" + field + "\0\0"));
    }
}
