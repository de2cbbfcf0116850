package io.effectivelyonce.jdbc.postgres;

import static io.effectivelyonce.jdbc.postgres.statement.StatementBranch.variable;

import io.effectivelyonce.jdbc.claims.ClaimsLayout;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.config.StatementConfig.ExpectedRows;
import io.effectivelyonce.jdbc.dialect.CommitLoop;
import io.effectivelyonce.jdbc.postgres.claims.PostgresClaimsTable;
import io.effectivelyonce.jdbc.postgres.statement.StatementBranch;
import io.effectivelyonce.jdbc.postgres.statement.StatementBranch.Execution;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import java.util.List;
import java.util.Optional;

/**
 * Builds the statements with which each transaction of the server's commit loop begins. They claim the event, or raise
 * a loop counter if the sink has no claims.
 */
final class CommitLoopClaims {
    private final Optional<ClaimsConfig> claims;
    private final String consumer;
    private final StatementBranch statement;

    /**
     * Stops the loop if the event is older than the retention cutoff. As in an ordinary transaction, the cutoff is read
     * after the claim.
     */
    private final Optional<StatementBranch> cutoffCheck;

    CommitLoopClaims(JdbcSinkConfig config, Optional<ClaimsLayout> layout) {
        OffsetsConfig offsets = config.offsets().orElseThrow();
        this.claims = config.claims();
        this.consumer = offsets.consumer();
        this.statement =
                claims.map(known -> claim(known, layout.orElseThrow())).orElseGet(() -> raiseLoopCounter(offsets));
        this.cutoffCheck = claims.filter(any -> config.tooOld() != TooOldBehavior.APPLY)
                .flatMap(known -> new PostgresClaimsTable(known).cutoffQuery(variable(0)))
                .map(query -> StatementBranch.internal(
                        "PERFORM WHERE ((" + query + ")::date > " + day(1) + ") IS NOT TRUE", 2, ExpectedRows.ONE));
    }

    /**
     * Returns the INSERT of a claim. The event was new when the message was prepared, so the message fails if another
     * task has claimed the event since.
     */
    private static StatementBranch claim(ClaimsConfig claims, ClaimsLayout layout) {
        boolean dated = claims.retention().isPresent();
        String values =
                variable(0) + ", " + variable(1) + "::" + claims.type().columnType() + (dated ? ", " + day(2) : "");
        return StatementBranch.internal(
                new PostgresClaimsTable(claims).insert(layout, values), dated ? 3 : 2, ExpectedRows.ONE);
    }

    private static String day(int parameter) {
        return "date '1970-01-01' + " + variable(parameter) + "::int";
    }

    private static StatementBranch raiseLoopCounter(OffsetsConfig offsets) {
        return StatementBranch.internal(
                "UPDATE " + offsets.table().sql() + " SET next_offset = " + variable(4) + "::bigint WHERE consumer = "
                        + variable(0) + " AND topic = " + variable(1) + " AND partition = " + variable(2)
                        + "::int AND next_offset = " + variable(3) + "::bigint",
                5,
                ExpectedRows.ONE);
    }

    List<Execution> of(CommitLoop.Event event) {
        if (claims.isEmpty()) {
            CommitLoop.LoopCounterStep step = event.counterStep().orElseThrow();
            return List.of(statement.with(List.of(
                    consumer,
                    step.row().topic(),
                    Integer.toString(step.row().partition()),
                    Long.toString(step.before()),
                    Long.toString(step.after()))));
        }
        String id = event.id().orElseThrow().text();
        if (claims.get().retention().isEmpty()) {
            return List.of(statement.with(List.of(consumer, id)));
        }
        String day = Long.toString(event.day().orElseThrow().toEpochDay());
        Execution claim = statement.with(List.of(consumer, id, day));
        return cutoffCheck
                .map(check -> List.of(claim, check.with(List.of(consumer, day))))
                .orElse(List.of(claim));
    }
}
