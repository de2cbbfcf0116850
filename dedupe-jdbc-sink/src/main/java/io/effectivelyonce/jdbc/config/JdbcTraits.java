package io.effectivelyonce.jdbc.config;

import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_COLUMN;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_ENABLED;
import static io.effectivelyonce.jdbc.config.TableModeOptions.DELETE_MODE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.GUARD_TABLE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.INSERT_MODE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.PK_FIELDS;
import static io.effectivelyonce.jdbc.config.TableModeOptions.PK_MODE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.QUOTE;
import static io.effectivelyonce.jdbc.config.TableModeOptions.TABLE_NAME_FORMAT;
import static io.effectivelyonce.jdbc.config.TableModeOptions.VERSION_COLUMN;
import static io.effectivelyonce.jdbc.config.TableModeOptions.VERSION_FROM;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.sql.StatementEffect;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.traits.EditRule;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.IdTable;
import io.effectivelyonce.sink.traits.ServerAddress;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.StoredOptions;
import io.effectivelyonce.sink.traits.TargetNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Describes a JDBC sink's configuration to the CLI and to the checks that all sinks share. */
final class JdbcTraits extends SinkTraits {
    private static final IdTable CLAIMS = new IdTable(DedupeOptions.CONSUMER, RetentionOptions.KEEP);
    private static final List<String> TARGET_OPTIONS = List.of(TABLE_NAME_FORMAT, QUOTE);
    private static final String RECORD_PART = "record_";
    private static final String SCHEMA = DatabaseOptions.PREFIX + "currentSchema";

    /** Finds a statement's parameter that reads the key or a header, either of which may select a row. */
    private static final Pattern KEY_OR_HEADER = Pattern.compile("(?<!:):(key|header)\\b");

    private final String url = values.text(DatabaseOptions.URL);
    private final IdentifierSyntax syntax = StatementOptions.syntax(values.configured());
    private final List<String> statements = values.getList(StatementOptions.STATEMENTS);
    private final boolean isTableMode = statements.isEmpty();
    private final boolean hasClaims = !values.is(DedupeOptions.MODE, "none");
    private final boolean holdsKeys = values.getBoolean(HoldOptions.PRESERVE_KEY_ORDER);
    private final boolean deletes = isTableMode && values.getBoolean(DELETE_ENABLED);
    private final boolean deletesSoftly = deletes && values.is(DELETE_MODE, "soft");

    /** A hard delete leaves nothing behind, unless the table of deleted rows keeps its version. */
    private final boolean remembersDeleted = deletes && !deletesSoftly && values.isSet(VERSION_FROM);

    JdbcTraits(OptionValues values) {
        super(values);
    }

    @Override
    public String meaning(String option) {
        boolean ignoresCase = syntax == IdentifierSyntax.MYSQL || values.is(QUOTE, "never");
        return switch (option) {
            case HoldOptions.PRESERVE_KEY_ORDER -> Boolean.toString(holdsKeys);
            case PK_FIELDS -> String.join(",", values.getList(option));
            case DedupeOptions.TABLE, HoldOptions.TABLE, GUARD_TABLE ->
                address().shortName(TableName.partsOf(text(option), url));
            // One server can have several names, so only the name of the database proves a difference.
            case DatabaseOptions.URL -> address().database();
            case VERSION_COLUMN, DELETE_COLUMN -> ignoresCase ? text(option).toLowerCase(Locale.ROOT) : text(option);
            default -> super.meaning(option);
        };
    }

    @Override
    public Optional<IdTable> idTable() {
        return hasClaims ? Optional.of(CLAIMS) : Optional.empty();
    }

    @Override
    public boolean readsHeaders() {
        return super.readsHeaders() || values.is(PK_MODE, "record_header");
    }

    @Override
    public boolean needsEveryEvent() {
        if (!isTableMode) {
            return !statements.stream().allMatch(this::onlyOverwrites);
        }
        // Each event is a row of its own if it is inserted, or if its position or its event ID is the key.
        return values.is(INSERT_MODE, "insert")
                || values.is(PK_MODE, "kafka")
                || (values.is(PK_MODE, "record_header") && values.is(PK_FIELDS, "id"));
    }

    private boolean onlyOverwrites(String statement) {
        return StatementEffect.onlyOverwrites(text(StatementOptions.sqlOf(statement)), syntax);
    }

    @Override
    public boolean reliesOnOffsets() {
        return super.reliesOnOffsets() || (!hasClaims && values.is(PK_MODE, "kafka"));
    }

    /** The task doesn't look for reused offsets if they are only the keys of its rows. */
    @Override
    public boolean mayStopAtReusedOffset() {
        return hasOffsetsAsVersions() || hasOffsetsAsEventIds();
    }

    @Override
    public boolean deletes() {
        return deletes;
    }

    @Override
    public Optional<String> versionSource() {
        return isTableMode ? values.optional(VERSION_FROM) : Optional.empty();
    }

    @Override
    public ServerAddress address() {
        return ServerAddress.ofDatabase(url, values.optional(SCHEMA));
    }

    @Override
    public List<String> addressOptions() {
        return List.of(DatabaseOptions.URL, SCHEMA);
    }

    @Override
    public Optional<TargetNames> targetNames() {
        TargetNames tables = new TargetNames(TARGET_OPTIONS, text(TABLE_NAME_FORMAT), List.of(), this::tableOf);
        return isTableMode ? Optional.of(tables) : Optional.empty();
    }

    private Optional<List<String>> tableOf(String topic) {
        return Optional.of(TableModeOptions.tables(values).of(topic).parts());
    }

    @Override
    protected List<String> storedOptions() {
        List<String> options = new ArrayList<>();
        if (hasClaims) {
            // The column of the IDs shows their type.
            options.addAll(List.of(StoredOptions.NAME, EventIdOptions.FROM));
        }
        if (values.is(RetentionOptions.LAYOUT, "daily") && values.isSet(RetentionOptions.TIME_FROM)) {
            options.add(RetentionOptions.TIME_FROM);
        }
        if (isTableMode) {
            // It is stored even if it is empty, because its removal is a harmful edit too.
            options.add(VERSION_FROM);
        }
        if (hasVersions()) {
            options.add(VERSION_COLUMN);
        }
        if (isTableMode && !values.is(PK_MODE, "none")) {
            // With pk.mode=kafka, the fields only name the columns.
            options.addAll(values.is(PK_MODE, "kafka") ? List.of(PK_MODE) : List.of(PK_MODE, PK_FIELDS));
        }
        // A sink that only inserts never needs its earlier rows, so it may continue in another table.
        if (isTableMode && (deletes || !values.is(INSERT_MODE, "insert"))) {
            options.add(TABLE_NAME_FORMAT);
        }
        if (deletes) {
            options.add(DELETE_MODE);
        }
        if (deletesSoftly) {
            options.add(DELETE_COLUMN);
        }
        if (remembersDeleted) {
            options.add(GUARD_TABLE);
        }
        return options;
    }

    /** Many formats and routers lead to the same table, so the topic's table is stored if the options determine it. */
    @Override
    protected String storedValue(String option, String topic) {
        if (!option.equals(TABLE_NAME_FORMAT)) {
            return meaning(option);
        }
        try {
            return new TransformedTopicNames(values.configured())
                    .of(topic)
                    .or(() -> Optional.of(topic)
                            .filter(any -> TableModeOptions.tables(values).constant()))
                    .flatMap(this::tableOf)
                    .map(address()::shortName)
                    .orElse(text(option));
        } catch (IllegalArgumentException e) {
            return text(option); // The task reports the invalid name.
        }
    }

    @Override
    protected List<String> identitySelectors() {
        List<String> selectors = new ArrayList<>(super.identitySelectors());
        if (isTableMode && text(PK_MODE).startsWith(RECORD_PART)) {
            selectors.add(text(PK_MODE).substring(RECORD_PART.length()));
        }
        if (holdsKeys) {
            selectors.add("key");
        }
        for (String statement : statements) {
            KEY_OR_HEADER
                    .matcher(text(StatementOptions.sqlOf(statement)))
                    .results()
                    .forEach(found -> selectors.add(found.group(1)));
        }
        return selectors;
    }

    /**
     * Each rule has the harm of an edit, the condition under which that harm can occur, and the options whose change
     * causes it. This object is the configuration before the edit.
     */
    @Override
    public List<EditRule> editRules(SinkTraits edited, boolean keepsTargets) {
        JdbcTraits later = (JdbcTraits) edited;
        // The time of an event can decide where its claim is, or when the claim is deleted.
        boolean storesTimes = values.is(RetentionOptions.LAYOUT, "daily") || !values.is(RetentionOptions.KEEP, "-1");
        boolean writesByKey = isTableMode && later.isTableMode && !values.is(PK_MODE, "none");
        boolean hasSameKeyFields = sorted(PK_FIELDS).equals(later.sorted(PK_FIELDS));
        return List.of(
                new EditRule(Harm.OTHER_IDS, () -> hasClaims, EventIdOptions.FROM, EventIdOptions.TYPE),
                new EditRule(Harm.OTHER_IDS, () -> hasClaims && !later.hasVersionsOfProducer(), DedupeOptions.MODE),
                new EditRule(
                        Harm.OTHER_IDS,
                        () -> hasClaims && later.hasClaims,
                        DedupeOptions.CONSUMER,
                        DedupeOptions.TABLE),
                new EditRule(Harm.OTHER_IDS, () -> hasClaims && storesTimes, RetentionOptions.TIME_FROM),
                // Only under a new consumer name does the sink record where its claims begin.
                new EditRule(
                        Harm.LATE_CLAIMS,
                        () -> !hasClaims
                                && later.hasClaims
                                && !later.hasVersions()
                                && consumer().equals(later.consumer()),
                        DedupeOptions.MODE),
                new EditRule(Harm.OTHER_HOLDS, () -> holdsKeys, HoldOptions.TABLE),
                new EditRule(Harm.NO_HOLDS, () -> holdsKeys, HoldOptions.PRESERVE_KEY_ORDER),
                // A table with a new name may be the old one, renamed, and so may have versions.
                new EditRule(Harm.OTHER_VERSIONS, this::hasVersions, VERSION_FROM),
                new EditRule(Harm.OTHER_TABLE, () -> !keepsTargets, TARGET_OPTIONS),
                new EditRule(Harm.OTHER_PLACE_OF_VERSIONS, () -> hasVersions() && later.hasVersions(), VERSION_COLUMN),
                new EditRule(Harm.OTHER_PLACE_OF_VERSIONS, () -> remembersDeleted, GUARD_TABLE),
                new EditRule(Harm.OTHER_PLACE_OF_VERSIONS, () -> deletesSoftly && later.deletesSoftly, DELETE_COLUMN),
                new EditRule(Harm.OTHER_KEY, () -> writesByKey, PK_MODE),
                new EditRule(Harm.OTHER_KEY, () -> writesByKey && !hasSameKeyFields, PK_FIELDS),
                // The table of deleted rows has the values of a key in the order of its fields.
                new EditRule(Harm.OTHER_DELETES, () -> remembersDeleted && hasSameKeyFields, PK_FIELDS),
                new EditRule(Harm.OTHER_DELETES, () -> deletesSoftly, DELETE_MODE),
                new EditRule(Harm.OTHER_DATABASE, () -> true, DatabaseOptions.URL));
    }

    private String consumer() {
        return values.optional(DedupeOptions.CONSUMER).orElse(values.text("name"));
    }
}
