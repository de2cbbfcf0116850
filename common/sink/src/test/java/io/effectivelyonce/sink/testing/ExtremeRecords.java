package io.effectivelyonce.sink.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.sink.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Generates records for the property that every record is either written or invalid. Each record has the ordinary
 * fields {@code id} and {@code version}, and one {@linkplain ExtremeValues extreme value}, which may replace one of
 * them. There is only one, because the first invalid value of a record hides all others.
 */
public final class ExtremeRecords {
    private final long seed = Long.getLong("seed", 22);

    /** Each invalid record splits its batch, so small batches are quicker. */
    private static final int RECORDS_PER_POLL = 25;

    private static final long FIRST_ID = 1_000;

    private final SplittableRandom random = new SplittableRandom(seed);
    private final ExtremeValues values = new ExtremeValues(random);
    private final List<SinkRecord> records = new ArrayList<>();
    private final SinkRecords topic;
    private final String schemaName;

    public ExtremeRecords(SinkRecords topic) {
        this(topic, "Event");
    }

    public ExtremeRecords(SinkRecords topic, String schemaName) {
        this.topic = topic;
        this.schemaName = schemaName;
    }

    /** Adds records with values of all types in these fields, with and without schemas. */
    public ExtremeRecords withValuesIn(List<String> fields) {
        for (String field : fields) {
            ExtremeValues.hardest().forEach(value -> addWithSchema(field, value));
        }
        for (int i = 0; i < count(); i++) {
            String field = fields.get(random.nextInt(fields.size()));
            if (random.nextInt(3) == 0) {
                addWithoutSchema(field, withoutSchema(values.next().value()));
            } else {
                addWithSchema(field, values.next());
            }
        }
        return this;
    }

    /** Adds records with schemas, in which each type has a field of its own, as it has a column in a table. */
    public ExtremeRecords withFieldForEachType() {
        for (int i = 0; i < count() / 2; i++) {
            SchemaAndValue value = values.next();
            addWithSchema(
                    LogicalType.of(value.schema()).name().toLowerCase(Locale.ROOT) + "_"
                            + value.schema().type().getName(),
                    value);
        }
        return this;
    }

    /** Adds records with schemas that have numbers in these fields. */
    public ExtremeRecords withNumbersIn(List<String> fields) {
        for (String field : fields) {
            Stream.concat(
                            ExtremeValues.hardest().stream()
                                    .filter(value -> LogicalType.of(value.schema()) == LogicalType.DECIMAL),
                            Stream.generate(values::number).limit(10))
                    .forEach(value -> addWithSchema(field, value));
        }
        return this;
    }

    /** Adds records that have a field with an extreme name, with and without schemas. */
    public ExtremeRecords withNames() {
        for (String name : ExtremeValues.NAMES) {
            addWithoutSchema(name, "a");
            // Connect allows no empty name in a schema.
            if (!name.isEmpty()) {
                addWithSchema(name, ExtremeValues.text("a"));
            }
        }
        return this;
    }

    /**
     * Checks that the task gives each record an outcome, and each rejected record a dead letter.
     *
     * @return the number of applied records, for a comparison with the target
     */
    public long assertWrittenOrInvalid(SinkTaskHarness task) {
        for (int from = 0; from < records.size(); from += RECORDS_PER_POLL) {
            List<SinkRecord> poll = records.subList(from, Math.min(records.size(), from + RECORDS_PER_POLL));
            assertThatCode(() -> task.write(poll))
                    .as("the records from offset %d with -Dseed=%d", from, seed)
                    .doesNotThrowAnyException();
        }
        long applied = task.count(Outcome.APPLIED);
        // Two records can have the same extreme id.
        long repeated = task.count(Outcome.DUPLICATE) + task.count(Outcome.STALE);
        assertThat(applied + repeated + task.deadLetters().size()).isEqualTo(records.size());
        assertThat(task.committable()).isEqualTo(records.size());
        assertThat(applied).as("applied records").isGreaterThan(records.size() / 10);
        assertThat(task.deadLetters())
                .extracting(DeadLetter::reason)
                .isNotEmpty()
                .noneMatch(reason -> reason.contains("requires more memory"));
        return applied;
    }

    private static int count() {
        return RandomRuns.count(250, 1_000);
    }

    private void addWithSchema(String field, SchemaAndValue value) {
        Map<String, SchemaAndValue> fields = new LinkedHashMap<>();
        fields.put("id", new SchemaAndValue(Schema.INT64_SCHEMA, FIRST_ID + records.size()));
        fields.put("version", new SchemaAndValue(Schema.INT64_SCHEMA, 1L));
        fields.put(field, value);
        add(ExtremeValues.struct(SchemaBuilder.struct().name(schemaName), fields)
                .value());
    }

    private void addWithoutSchema(String field, Object value) {
        add(SinkRecords.fields("id", FIRST_ID + records.size(), "version", 1L, field, value));
    }

    private void add(Object value) {
        records.add(topic.id(SinkRecords.id(records.size()))
                .key("key " + records.size())
                .value(value));
    }

    private static Object withoutSchema(Object value) {
        if (!(value instanceof Struct struct)) {
            return value;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        struct.schema().fields().forEach(field -> fields.put(field.name(), withoutSchema(struct.get(field))));
        return fields;
    }
}
