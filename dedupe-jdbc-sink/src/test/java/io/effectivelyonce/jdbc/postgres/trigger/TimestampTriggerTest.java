package io.effectivelyonce.jdbc.postgres.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampTriggerTest {

    private static String assigning(String value) {
        return "BEGIN NEW.at := " + value + "; RETURN NEW; END";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NOW()",
                "current_timestamp(3)",
                "localtimestamp",
                "(now() AT TIME ZONE 'UTC')",
                "timezone('utc', now())"
            })
    void recognisesCurrentTime(String value) {
        assertThat(TimestampTrigger.match(assigning(value), List.of()))
                .contains(new TimestampTrigger(Set.of("at"), false));
    }

    @Test
    void findsAllAssignedColumns() {
        String body =
                "\nbegin -- why\r\n new.\"updatedAt\"=now(); /* ; */ new.SEEN = clock_timestamp(); return new; end;\n";

        assertThat(TimestampTrigger.match(body, List.of()))
                .contains(new TimestampTrigger(Set.of("updatedAt", "seen"), true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "now",
                "'now'",
                "now(1)",
                "public.now()",
                "\"NOW\"()",
                "statement_timestamp()",
                "now() + own()",
                "(now()) + (own())",
                "now() FROM other",
                "now()::checked",
                "greatest(now(), old.at)",
                "now() AT TIME ZONE zone",
                "timezone(own(), now())",
                "timezone('utc', now()) + own()",
                "current_timestamp - own()",
                "now(); PERFORM own()",
                "now(); OLD.at := now()",
                "now(); NEW.times[own()] := now()"
            })
    void refusesOtherValues(String value) {
        assertThat(TimestampTrigger.match(assigning(value), List.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "'",
                "BEGIN RETURN NEW; END",
                "BEGIN NEW.at := now(); RETURN OLD; END",
                "BEGIN NEW.at := now(); RETURN NULL; END",
                "DECLARE n int := own(); BEGIN NEW.at := now(); RETURN NEW; END",
                "BEGIN IF NEW <> OLD THEN NEW.at := now(); END IF; RETURN NEW; END",
                "BEGIN NEW.at := now(); RETURN NEW; EXCEPTION WHEN others THEN NULL; RETURN NEW; END"
            })
    void refusesOtherBodies(String body) {
        assertThat(TimestampTrigger.match(body, List.of())).isEmpty();
    }

    @Test
    void requiresSchemaForAmbiguousName() {
        assertThat(TimestampTrigger.match(assigning("now()"), List.of("now"))).isEmpty();
        assertThat(TimestampTrigger.match(assigning("pg_catalog.now()"), List.of("now")))
                .isPresent();
    }
}
