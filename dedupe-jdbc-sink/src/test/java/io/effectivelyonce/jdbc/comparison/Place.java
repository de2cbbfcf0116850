package io.effectivelyonce.jdbc.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Where the SQL of an effect stands. All but the first two belong to the table {@code stock}, so table mode has them
 * too.
 */
enum Place {
    STATEMENTS,
    ROUTINE,
    BEFORE_ROW,
    AFTER_ROW,
    AT_COMMIT,
    AFTER_STATEMENT,
    DEFAULT;

    static List<Place> of(boolean postgres, boolean tableMode) {
        return List.of(values()).subList(tableMode ? 2 : 0, postgres ? values().length : 4);
    }

    /** The lines of a case that runs the effect here. */
    List<String> lines(Case effect, boolean postgres) {
        List<String> lines = new ArrayList<>();
        lines.add("given: CREATE TABLE seen (id serial PRIMARY KEY, n int, what text)");
        lines.add("read: SELECT n, what FROM seen ORDER BY id");
        effect.lines().stream()
                .filter(line -> line.matches("(given|listen): .*") || (this == STATEMENTS && line.startsWith("set: ")))
                .forEach(lines::add);
        if (this == STATEMENTS) {
            effect.values("does").forEach(sql -> lines.add("all: " + sql.replace("$n", ":n")));
        } else {
            String body = effect.values("does").stream()
                    .map(sql -> sql.replace("$n", "given") + "; ")
                    .collect(Collectors.joining());
            lines.addAll(postgres ? inPostgres(body) : inMySql(body));
        }
        return lines;
    }

    private List<String> inPostgres(String body) {
        String function = "given: CREATE FUNCTION effect(given int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN " + body
                + "RETURN 0; END $$; CREATE FUNCTION fired() RETURNS trigger LANGUAGE plpgsql AS"
                + " 'BEGIN PERFORM effect(coalesce(new.n, old.n, 0)); RETURN coalesce(new, old); END'";
        String trigger = "given: CREATE %s fired %s INSERT OR UPDATE OR DELETE ON stock %s EXECUTE FUNCTION fired()";
        return List.of(
                function,
                switch (this) {
                    case BEFORE_ROW -> trigger.formatted("TRIGGER", "BEFORE", "FOR EACH ROW");
                    case AFTER_ROW -> trigger.formatted("TRIGGER", "AFTER", "FOR EACH ROW");
                    case AT_COMMIT ->
                        trigger.formatted("CONSTRAINT TRIGGER", "AFTER", "INITIALLY DEFERRED FOR EACH ROW");
                    case AFTER_STATEMENT -> trigger.formatted("TRIGGER", "AFTER", "");
                    case DEFAULT -> "given: ALTER TABLE stock ADD extra int, ALTER extra SET DEFAULT effect(0)";
                    default -> "all: SELECT effect(:n)";
                });
    }

    private List<String> inMySql(String body) {
        String procedure = "given: CREATE PROCEDURE effect(given int) BEGIN " + body + "END";
        String trigger = "given: CREATE TRIGGER fired_%1$s " + (this == BEFORE_ROW ? "BEFORE" : "AFTER")
                + " %1$s ON stock FOR EACH ROW CALL effect(%2$s.n)";
        return this == ROUTINE
                ? List.of(procedure, "all: CALL effect(:n)")
                : List.of(
                        procedure,
                        trigger.formatted("INSERT", "new"),
                        trigger.formatted("UPDATE", "new"),
                        trigger.formatted("DELETE", "old"));
    }
}
