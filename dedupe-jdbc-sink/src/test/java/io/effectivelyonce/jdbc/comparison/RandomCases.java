package io.effectivelyonce.jdbc.comparison;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Seeded combinations of a type of key, a way to write, and something that watches the writes. Each type and each way occurs. */
public final class RandomCases {

    /** @param field the field of the events that spells it in several ways */
    private record Key(String type, String field) {}

    private static final List<Key> KEYS =
            List.of(new Key("int", "spelt"), new Key("char(5)", "padded"), new Key("decimal(9,2)", "decimal"));

    private static final List<Key> POSTGRES_KEYS = List.of(
            new Key("varchar(3)", "padded"),
            new Key("citext", "cased"),
            new Key("text COLLATE loose", "cased"),
            new Key("numeric", "decimal"),
            new Key("float8", "decimal"),
            new Key("timestamptz(0)", "time"),
            new Key("uuid", "uuid"));

    private static final List<Key> MYSQL_KEYS = List.of(
            new Key("varchar(9)", "cased"),
            new Key("varchar(9) COLLATE utf8mb4_bin", "padded"),
            new Key("double", "decimal"),
            new Key("datetime", "time"));

    private static final String DELETES = "set: delete.enabled=true";
    private static final String VERSIONS = "set: version.from=header.version\nset: version.column=moves";
    private static final String SOFT = "given: ALTER TABLE stock ADD deleted boolean\nset: delete.mode=soft";

    private final Random random = new Random(Events.SEED);
    private final boolean postgres;

    private RandomCases(boolean postgres) {
        this.postgres = postgres;
    }

    public static Stream<Case> of(boolean postgres) {
        return new RandomCases(postgres).cases().stream();
    }

    private List<Case> cases() {
        List<Key> keys = new ArrayList<>(KEYS);
        keys.addAll(postgres ? POSTGRES_KEYS : MYSQL_KEYS);
        Collections.shuffle(keys, random);
        List<Case> cases = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i);
            cases.add(combine(key, "rows and deletes", "table: " + key.field() + "\n" + DELETES, ""));
            cases.add(combine(key, "way " + i % 4, way(key, i % 4), watcher()));
        }
        return cases;
    }

    private String way(Key key, int way) {
        String table = "table: " + key.field() + "\n";
        String given = ":" + key.field();
        return switch (way) {
            case 0 -> table + DELETES + "\n" + SOFT;
            // the versions of deleted rows can't be kept for such a collation
            case 1 -> table + DELETES + "\n" + VERSIONS + (key.type().endsWith("loose") ? "\n" + SOFT : "");
            case 2 -> table + VERSIONS;
            default ->
                "A: INSERT INTO stock (k, n) VALUES (" + given + ", :q) "
                        + (postgres
                                ? "ON CONFLICT (k) DO UPDATE SET n = stock.n + excluded.n"
                                : "ON DUPLICATE KEY UPDATE n = n + VALUES(n)")
                        + "\nB: DELETE FROM stock WHERE k = " + given;
        };
    }

    private String watcher() {
        List<Case> watchers = Case.in(postgres ? "/watchers-postgres.txt" : "/watchers-mysql.txt")
                .toList();
        return String.join("\n", watchers.get(random.nextInt(watchers.size())).lines());
    }

    private Case combine(Key key, String name, String way, String watcher) {
        List<String> lines = new ArrayList<>();
        lines.add(key.type() + ", " + name
                + watcher.lines().limit(1).map(", "::concat).findFirst().orElse(""));
        if (postgres) {
            lines.add("given: CREATE EXTENSION citext; CREATE COLLATION loose"
                    + " (provider = icu, locale = 'und-u-ks-level1', deterministic = false)");
        }
        lines.add("given: DROP TABLE stock; CREATE TABLE stock (k " + key.type()
                + " PRIMARY KEY, n int, moves bigint, note text)");
        way.lines().forEach(lines::add);
        watcher.lines().skip(1).forEach(lines::add);
        lines.add("read: SELECT * FROM stock ORDER BY k");
        return new Case(lines);
    }
}
