package io.effectivelyonce.jdbc.comparison;

import io.effectivelyonce.jdbc.integration.Variants;
import io.effectivelyonce.jdbc.statement.OptimisticWrites;
import io.effectivelyonce.reporting.Cases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Seeded combinations of a type of key, a way to write, an effect in some place, and something that watches the writes.
 * With each seed, every type, way and place occurs, and every effect both in table mode and with statements. CI draws
 * its sample from one variant of each type, effect, common trigger and form, and a few of the other cases.
 */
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
            new Key("interval", "duration"),
            new Key("uuid", "uuid"));

    private static final List<Key> MYSQL_KEYS = List.of(
            new Key("varchar(9)", "cased"),
            new Key("varchar(9) COLLATE utf8mb4_bin", "padded"),
            new Key("double", "decimal"),
            new Key("datetime", "time"));

    private static final List<String> TIMES = List.of(
            "now()",
            "CURRENT_TIMESTAMP",
            "pg_catalog.transaction_timestamp()",
            "now() at time zone 'utc'",
            "timezone('utc'::text, now())");

    private static final String FORM_COLUMNS =
            "given: ALTER TABLE stock ADD at timestamptz, ADD changes int DEFAULT 0, ADD number bigint";

    /** Times and the gaps between numbers differ from run to run. */
    private static final String FORM_ROWS =
            "read: SELECT to_jsonb(stock) - 'at' - 'number', at IS NULL, rank() OVER (ORDER BY number) FROM stock ORDER BY k";

    private static final Case NOBODY = new Case(List.of("unwatched"));

    private final Random random = new Random(Events.SEED);
    private final boolean postgres;
    private final List<Key> allKeys = new ArrayList<>(KEYS);
    private final List<Case> allEffects;
    private final Supplier<Key> keys;
    private final Supplier<Case> watchers;
    private final Supplier<Case> watchersOrNobody;

    private RandomCases(boolean postgres) {
        this.postgres = postgres;
        String file = postgres ? "-postgres.txt" : "-mysql.txt";
        allKeys.addAll(postgres ? POSTGRES_KEYS : MYSQL_KEYS);
        allEffects = Case.in("/effects" + file).toList();
        keys = inTurn(allKeys);
        watchers = inTurn(Case.in("/watchers" + file).toList());
        watchersOrNobody = () -> random.nextBoolean() ? watchers.get() : NOBODY;
    }

    public static Stream<Case> of(boolean postgres) {
        RandomCases random = new RandomCases(postgres);
        List<Case> cases = new ArrayList<>(Variants.ofEach(random.keyTypes()));
        cases.addAll(Variants.ofEach(random.effectsInBothModes()));
        cases.addAll(Cases.sample(2, random.triggers()));
        cases.addAll(Cases.sample(1, random.backlogs()));
        if (postgres) {
            cases.add(random.backlogWithTrigger());
            cases.addAll(Variants.ofEach(random.commonTriggers()));
            cases.addAll(Variants.ofEach(random.forms()));
            cases.addAll(Variants.ofEach(random.busyRows()));
        }
        return cases.stream();
    }

    /** Gives all items in a random order before it repeats one. */
    private <T> Supplier<T> inTurn(List<T> items) {
        List<T> left = new ArrayList<>();
        return () -> {
            if (left.isEmpty()) {
                left.addAll(items);
                Collections.shuffle(left, random);
            }
            return left.remove(0);
        };
    }

    private List<List<Case>> keyTypes() {
        List<List<Case>> cases = new ArrayList<>();
        Supplier<Way> ways = inTurn(Way.USUAL.subList(1, Way.USUAL.size()));
        for (Key key : allKeys) {
            cases.add(List.of(combined(key, Way.ROWS_AND_DELETES, NOBODY), combined(key, ways.get(), watchers.get())));
        }
        return cases;
    }

    private List<List<Case>> effectsInBothModes() {
        List<Case> tableMode = effects(Way.TABLE_MODE, Place.of(postgres, true));
        List<Case> statements = effects(Way.STATEMENTS, Place.of(postgres, false));
        return IntStream.range(0, allEffects.size())
                .mapToObj(effect -> List.of(tableMode.get(effect), statements.get(effect)))
                .toList();
    }

    private List<Case> effects(List<Way> allWays, List<Place> allPlaces) {
        List<Case> cases = new ArrayList<>();
        Supplier<Way> ways = inTurn(allWays);
        Supplier<Place> places = inTurn(allPlaces);
        for (Case effect : allEffects) {
            Way way = ways.get();
            cases.add(combined(keys.get(), way, watchersOrNobody.get(), placed(effect, places.get(), way)));
        }
        return cases;
    }

    /** Each way with a plain table, where events share a transaction, and with a trigger for each row. */
    private List<Case> triggers() {
        List<Case> cases = new ArrayList<>();
        Supplier<Place> places = inTurn(List.of(Place.BEFORE_ROW, Place.AFTER_ROW));
        Way.STATEMENTS.forEach(way -> cases.add(combined(keys.get(), way, NOBODY)));
        for (Way way : Way.USUAL) {
            cases.add(combined(keys.get(), way, watchersOrNobody.get(), placed(allEffects.get(0), places.get(), way)));
        }
        return cases;
    }

    /** Each trigger in table mode and with statements, with claims and without. */
    private List<List<Case>> commonTriggers() {
        List<List<Case>> cases = new ArrayList<>();
        Supplier<Way> tableMode = inTurn(Way.TABLE_MODE);
        Supplier<Way> statements = inTurn(Way.STATEMENTS);
        Supplier<Case> claims = inTurn(List.of(
                new Case(List.of("with claims")), new Case(List.of("without claims", "set: dedupe.mode=none"))));
        for (Case trigger : Case.in("/triggers-postgres.txt").toList()) {
            cases.add(List.of(
                    combined(keys.get(), tableMode.get(), trigger, claims.get()),
                    combined(keys.get(), statements.get(), trigger, claims.get())));
        }
        return cases;
    }

    /** Each harmless form, and each near miss of one, in table mode and with statements. */
    private List<List<Case>> forms() {
        List<List<Case>> cases = new ArrayList<>();
        Supplier<String> times = inTurn(TIMES);
        for (Case form : Case.in("/forms-postgres.txt").toList()) {
            List<Case> variants = new ArrayList<>();
            for (List<Way> mode : List.of(Way.TABLE_MODE, Way.STATEMENTS)) {
                List<Way> ways = mode.stream()
                        .filter(way -> way.name().matches(form.value("ways").orElse(".*")))
                        .toList();
                if (!ways.isEmpty()) {
                    String time = times.get();
                    List<String> lines = new ArrayList<>(List.of("form: " + form, FORM_COLUMNS, FORM_ROWS));
                    form.lines().stream().skip(1).forEach(line -> lines.add(line.replace("$time", time)));
                    variants.add(combined(keys.get(), ways.get(random.nextInt(ways.size())), new Case(lines)));
                }
            }
            cases.add(variants);
        }
        return cases;
    }

    /** Each way in which a change in the middle of a batch can matter, without versions and in one further way. */
    private List<List<Case>> busyRows() {
        List<List<Case>> cases = new ArrayList<>();
        Supplier<Way> ways =
                inTurn(List.of(Way.VERSIONS, Way.SOFT_DELETES, Way.ROWS_AND_DELETES, Way.VERSIONS_AND_DELETES));
        for (Case form : Case.in("/busy-rows-postgres.txt").toList()) {
            Case named = new Case(Stream.concat(
                            Stream.of("busy rows: " + form),
                            form.lines().stream().skip(1))
                    .toList());
            cases.add(List.of(combined(keys.get(), Way.ROWS, named), combined(keys.get(), ways.get(), named)));
        }
        return cases;
    }

    private List<Case> backlogs() {
        List<Case> cases = new ArrayList<>();
        Supplier<Events.Keys> spreads = inTurn(List.of(Events.Keys.NEW, Events.Keys.RESPELT));
        cases.add(combined(keys.get(), Way.VERSIONS, watchersOrNobody.get(), backlog(spreads.get())));
        cases.add(combined(keys.get(), Way.GUARDED_UPSERT, watchersOrNobody.get(), backlog(spreads.get())));
        // only PostgreSQL has optimistic writes
        if (postgres) {
            cases.add(combined(keys.get(), Way.VERSIONS, watchersOrNobody.get(), backlog(Events.Keys.KNOWN)));
        }
        return cases;
    }

    /** A trigger must switch optimistic writes off. */
    private Case backlogWithTrigger() {
        Way way = random.nextBoolean() ? Way.VERSIONS : Way.GUARDED_UPSERT;
        return combined(keys.get(), way, backlog(Events.Keys.NEW), placed(allEffects.get(0), Place.AFTER_ROW, way));
    }

    private static Case backlog(Events.Keys spread) {
        return new Case(List.of(
                "a backlog of " + spread + " keys", "batch: " + (OptimisticWrites.BACKLOG + 10), "keys: " + spread));
    }

    private Case placed(Case effect, Place wanted, Way way) {
        // an update runs no default
        Place place = wanted == Place.DEFAULT && way.needsRows() ? Place.ROUTINE : wanted;
        List<String> lines = new ArrayList<>(List.of(effect + " in " + place));
        lines.addAll(place.lines(effect, postgres));
        return new Case(lines);
    }

    private Case combined(Key key, Way way, Case... parts) {
        List<String> lines = new ArrayList<>();
        lines.add(key.type() + ", " + way
                + Stream.of(parts).map(part -> ", " + part).collect(Collectors.joining()));
        if (key.type().equals("citext")) {
            lines.add("given: CREATE EXTENSION citext");
        } else if (key.type().endsWith("loose")) {
            lines.add(
                    "given: CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level1', deterministic = false)");
        }
        lines.add("given: DROP TABLE stock; CREATE TABLE stock (k " + key.type()
                + " PRIMARY KEY, n int, moves bigint, note text)");
        if (way.needsRows()) {
            // MySQL takes no zone in a literal
            lines.add("given: INSERT INTO stock (k, n) VALUES "
                    + Events.fewKeys(key.field())
                            .map(text -> "('" + (postgres ? text : text.replace("Z", "")) + "', 3)")
                            .collect(Collectors.joining(", ")));
        }
        lines.addAll(way.lines(key.type(), key.field(), postgres));
        Stream.of(parts).forEach(part -> part.lines().stream().skip(1).forEach(lines::add));
        if (!lines.contains(FORM_ROWS)) {
            lines.add("read: SELECT * FROM stock ORDER BY k");
        }
        // With a trigger each event commits separately, so a batch need not be large enough for a COPY.
        if (lines.stream().anyMatch(line -> line.matches("(?i)given: .*create (constraint )?trigger .*"))) {
            lines.add("batch: " + Comparison.SMALL_BATCH);
        }
        return new Case(lines);
    }
}
