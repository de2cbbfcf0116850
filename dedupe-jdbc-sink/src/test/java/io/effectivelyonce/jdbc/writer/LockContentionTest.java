package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.Attempt.CommitKind;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockContentionTest {
    private long now;

    /**
     * In the steps, {@code x} is a batch that gives way, {@code slow} one that does so after a minute, {@code new} a
     * new session, and a number is the seconds that pass.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # steps          | per event | has loop | size | commit | turn
            0                | auto      | true     | 8    | SHARED | false
            x                | auto      | true     | 8    | SHARED | true
            x 8              | auto      | true     | 8    | SHARED | true
            x 9              | auto      | true     | 8    | SHARED | false
            x 8 x 8          | auto      | true     | 8    | SHARED | true
            x x x 4          | auto      | true     | 8    | LOOP   | true
            x x x 5          | auto      | true     | 8    | SHARED | true
            x x x 5 x        | auto      | true     | 8    | LOOP   | true
            x x x 9          | auto      | true     | 8    | SHARED | false
            x x x 9 x        | auto      | true     | 8    | SHARED | true
            x x x new        | auto      | true     | 8    | SHARED | true
            slow slow slow   | auto      | true     | 8    | LOOP   | true
            x x x            | auto      | false    | 4    | SHARED | true
            x x x            | never     | true     | 4    | SHARED | true
            x x x x new      | never     | true     | 2    | SHARED | true
            x x x x x        | never     | true     | 1    | ALONE  | false
            x x x x x 5      | never     | true     | 8    | SHARED | true
            """)
    void movesThroughStages(String steps, String perEvent, boolean hasLoop, int size, CommitKind commit, boolean turn) {
        JdbcSinkConfig config = JdbcSinkConfig.of(Map.of(
                "name", "rows",
                "dedupe.consumer", "rows",
                "topics", "orders",
                "insert.mode", "insert",
                "connection.url", "jdbc:postgresql:unused",
                "transaction.per.event", perEvent));
        LockContention contention = new LockContention(config, () -> now);
        WriteSession session = session(hasLoop);
        for (String step : steps.split(" ", -1)) {
            Attempt attempt = next(contention, session);
            switch (step) {
                case "x" -> contention.backOff(session, attempt);
                case "slow" -> {
                    now += Duration.ofMinutes(1).toNanos();
                    contention.backOff(session, attempt);
                }
                case "new" -> session = session(hasLoop);
                default -> now += Duration.ofSeconds(Long.parseLong(step)).toNanos();
            }
        }

        assertThat(next(contention, session)).isEqualTo(new Attempt(size, commit, turn));
    }

    private static Attempt next(LockContention contention, WriteSession session) {
        return AttemptPolicy.choose(
                new AttemptPolicy.Records(8, i -> CommitKind.SHARED),
                8,
                new AttemptPolicy.Loop(8, false, false),
                contention.state(session));
    }

    @SuppressWarnings("ReferenceEquality") // implements equals
    private static WriteSession session(boolean acceptsLoop) {
        return (WriteSession) Proxy.newProxyInstance(
                WriteSession.class.getClassLoader(),
                new Class<?>[] {WriteSession.class},
                (self, method, arguments) -> method.getName().equals("equals") ? self == arguments[0] : acceptsLoop);
    }
}
