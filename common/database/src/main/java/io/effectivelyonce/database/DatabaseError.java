package io.effectivelyonce.database;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** An error of a server or its driver. It keeps only the parts that can't contain a value of a row. */
public interface DatabaseError {
    /** What identifies the error: PostgreSQL's SQLSTATE or MySQL's number; empty if there is none. */
    String code();

    /** The code and its meaning, for messages. */
    String title();

    FailureCause cause();

    /** The cause if the error means something special for the insert of claims. */
    Optional<FailureCause> causeOfClaim();

    /** The parameter, constraint, table and so on that the error is about, for messages. */
    List<String> details(List<BoundValue> values);

    /** The server's own text in the exception of this error. It may quote the values that were sent. */
    String textOf(SQLException thrown);

    Optional<String> column();

    Optional<String> constraint();

    Optional<TableName> tableName();

    /** Why a login failed, if the error says so. */
    Optional<LoginProblem> loginProblem();

    /** What an operator can do, if the error has a remedy of its own. */
    Optional<String> hint(ConnectionOptionNames options);

    /** The part of the configuration that a failed login points to. */
    enum LoginProblem {
        WRONG_CREDENTIALS,
        /** The server asks for something that the driver doesn't have, usually a password. */
        MISSING_CREDENTIALS,
        /** Another setting, which the hint names. */
        SETTING
    }
}
