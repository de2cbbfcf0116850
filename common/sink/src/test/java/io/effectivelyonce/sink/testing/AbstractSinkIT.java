package io.effectivelyonce.sink.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.task.CommitMetadata;
import io.effectivelyonce.sink.task.DetachedTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is the same in every sink. A subclass connects one sink to its server. */
public abstract class AbstractSinkIT {
    private final SinkConnector connector;
    private final Supplier<SinkTask> task;
    private final String addressOption;
    private final String idOption;

    private final String target = "t" + UUID.randomUUID().toString().replace("-", "");
    private final SinkRecords topic = SinkRecords.topic("shop.public." + target);
    private final Map<String, String> config = new HashMap<>();

    /** The options are those with the server's address, and with the selectors of what identifies an effect. */
    protected AbstractSinkIT(SinkConnector connector, Supplier<SinkTask> task, String addressOption, String idOption) {
        this.connector = connector;
        this.task = task;
        this.addressOption = addressOption;
        this.idOption = idOption;
    }

    /**
     * The sink's own options for writing the field {@code name} to the table, index or path that the template names.
     */
    protected abstract Map<String, String> writingTo(String template);

    /** The number of effects in a table, index or path. */
    protected abstract long effectsIn(String target);

    protected abstract void disconnect();

    protected abstract void reconnect();

    @BeforeEach
    void configure() {
        config.putAll(writingTo(target));
        config.put("name", target);
        config.put("topics", topic.name());
        config.putAll(ReadCommitted.addedTo(config));
        config.put("retry.backoff.ms", "20");
        config.put("retry.backoff.max.ms", "50");
        config.put("errors.tolerance", "all");
        config.put("errors.deadletterqueue.topic.name", "dead");
        config.put("errors.deadletterqueue.context.headers.enable", "true");
        config.put("connection.validate", "false");
    }

    @Test
    void aRepeatedEventHasNoSecondEffect() {
        write(event(1, "Placed"), event(2, "Placed"));
        assertThat(write(event(1, "Placed")).deadLetters()).isEmpty();
        assertThat(effectsIn(target)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"header.eventType|2", "value.name|2", "value.`name`|2", "key|3", "key,value.name|3"})
    void selectorsIdentifyAnEffect(String selectors, int effects) {
        config.put(idOption, selectors);
        write(event(1, "Placed"), event(2, "Paid"));
        assertThat(write(event(3, "Placed")).deadLetters()).isEmpty();
        assertThat(effectsIn(target)).isEqualTo(effects);
    }

    @Test
    void rejectsRecordWithoutSelectedValue() {
        config.put(idOption, "header.reference");
        SinkRecord valid = event(1, "Placed");
        valid.headers().addString("reference", "a");
        assertThat(write(valid, event(2, "Placed")).deadLetters()).hasSize(1);
        assertThat(effectsIn(target)).isEqualTo(1);
    }

    @Test
    void aPartitionThatConnectHasNotOpenedIsWrittenAndCommitted() {
        try (SinkTaskHarness running = SinkTaskHarness.start(task, config)) {
            SinkRecord record = event(1, "Placed");
            running.assignWithoutOpen(new TopicPartition(record.topic(), record.kafkaPartition()))
                    .write(record);

            assertThat(running.committable()).isEqualTo(record.kafkaOffset() + 1);
        }
        assertThat(effectsIn(target)).isEqualTo(1);
    }

    @Test
    void leavesRevokedPartitionClosed() {
        try (SinkTaskHarness running = SinkTaskHarness.start(task, config)) {
            SinkRecord record = event(1, "Placed");
            running.write(record).commit();

            running.beginRevocation(FakeCluster.partitionOf(record));

            assertThat(running.context().commitRequested())
                    .as("opening a partition requests a commit")
                    .isFalse();
            assertThat(running.preCommit()).isEmpty();
        }
    }

    /**
     * If {@code put} throws a RetriableException here, Connect drops the records at the rebalance and commits their
     * offsets.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void skipsNoRecordAfterEarlyRebalance(boolean renames) {
        TopicPartition partition = new TopicPartition(topic.name(), 0);
        FakeCluster cluster = new FakeCluster();
        cluster.beginAt(partition, 100);
        for (int offset = 100; offset < 105; offset++) {
            cluster.append(placed(partition, offset, renames));
        }
        config.put("consumer.override.client.id", target);
        disconnect();
        try (RecordsLead lead = new RecordsLead(target, partition, 5);
                SinkTaskHarness running = SinkTaskHarness.start(task, new FakeSinkTaskContext(config, cluster))) {
            running.assignAndPoll(partition);
            running.revokeAndAssignAgain(partition);
            assertThat(running.poll().poll().committable()).isEqualTo(100);

            reconnect();
            assertThat(running.awaitOutcomes().committable()).isEqualTo(105);
        }
        assertThat(effectsIn(target)).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noOffsetPassesARecordWithoutAnOutcomeWhateverConnectDoes(boolean renames) {
        config.put(idOption, "header.reference");
        RandomSteps.Sink sink = new RandomSteps.Sink() {
            @Override
            public SinkRecord record(TopicPartition partition, long offset, boolean valid) {
                SinkRecord record = placed(partition, offset, renames);
                return valid ? record : withoutReference(record);
            }

            @Override
            public long effects() {
                return effectsIn(target);
            }

            @Override
            public void setConnected(boolean connected) {
                if (connected) {
                    reconnect();
                } else {
                    disconnect();
                }
            }
        };
        try (RandomSteps steps =
                new RandomSteps(task, config, sink, 2 * Long.getLong("seed", 22) + (renames ? 1 : 0))) {
            steps.take(80);
            steps.finish();
        }
    }

    /** An event of its own for each offset, as it arrives with or without a transform that renames topics. */
    private SinkRecord placed(TopicPartition partition, long offset, boolean renames) {
        int number = (int) offset * 10 + partition.partition();
        topic.offset(offset).header("reference", "reference-" + number);
        SinkRecord record = SinkRecords.at(partition, event(number, "Placed"));
        return renames ? SinkRecords.renamed("renamed." + partition.topic(), record) : record;
    }

    private static SinkRecord withoutReference(SinkRecord record) {
        record.headers().remove("reference");
        return record;
    }

    @Test
    void aTemplateNamesTheTarget() {
        config.putAll(writingTo("copy_${topic.table}"));
        write(event(1, "Placed"));
        assertThat(effectsIn("copy_" + target)).isEqualTo(1);
    }

    @Test
    void mistakesInTemplatesAndSelectorsHaveTheSameMessages() {
        config.putAll(writingTo("copy_${topic"));
        config.put(idOption, "body.id");
        assertThat(problems().values()).anyMatch(problem -> problem.contains("is not closed"));
        assertThat(problems().get(idOption)).contains("must start with key, value, header");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "value.name")
    void onlyTheChosenKindsOfEventHaveAnEffect(String selector) {
        config.put("when.from", selector);
        config.put("when.in", "Placed, Paid");
        SinkTaskHarness done = write(event(1, "Placed"), event(2, "Cancelled"), event(3, "Paid"));
        assertThat(done.count(Outcome.FILTERED)).isEqualTo(1);
        assertThat(effectsIn(target)).isEqualTo(2);
    }

    @Test
    void caseSpacesAndATrailingCommaMakeNoDifference() {
        Map<String, ConfigKey> options = connector.config().configKeys();
        config.put(idOption, "key");
        config.replaceAll((key, value) -> options.containsKey(key) ? carelessly(options.get(key), value) : value);
        config.put("errors.tolerance", " ALL ");
        assertThat(problems()).isEmpty();
        write(event(1, "Placed"));
        assertThat(effectsIn(target)).isEqualTo(1);
    }

    @Test
    void eachWordOfEachOptionMeansTheSameInTheOtherCase() {
        for (ConfigKey option : connector.config().configKeys().values()) {
            String before = config.get(option.name);
            for (Object word :
                    option.recommender == null ? List.of() : option.recommender.validValues(option.name, Map.of())) {
                config.put(option.name, word.toString());
                Map<String, String> expected = problems();
                config.put(option.name, carelessly(option, word.toString()));
                assertThat(problems()).as(option.name + "=" + word).isEqualTo(expected);
            }
            config.put(option.name, before);
        }
    }

    private static String carelessly(ConfigKey option, String value) {
        String upper = value.toUpperCase(Locale.ROOT);
        String otherCase = value.equals(upper) ? value.toLowerCase(Locale.ROOT) : upper;
        boolean isWord = option.recommender != null || option.type == ConfigDef.Type.BOOLEAN;
        return " " + (isWord ? otherCase : value) + (option.type == ConfigDef.Type.LIST ? ", " : " ");
    }

    @Test
    void aCorrectConfigurationCausesNoWarning() {
        config.put("task.class", connector.taskClass().getName());
        config.put("value.converter.schemas.enable", "false");
        assertThat(LogCapture.during(() -> assertThat(problems()).isEmpty())).doesNotContain(target + ": ");
    }

    @ParameterizedTest
    @CsvSource({
        "dry.run, true, unknown option 'dry.run' is ignored",
        "max.retries, 3, max.retries has no effect",
        "when.in, Placed|Paid, separate several values with commas",
        "when.from, value.name, no effect without when.in",
        "retry.backoff.ms, 60, is above retry.backoff.max.ms",
        "errors.tolerance, none, set errors.tolerance=all"
    })
    void aLikelyMistakeIsLoggedByValidationAndByTheTask(String key, String value, String warning) {
        config.put(key, value);
        assertThat(LogCapture.during(() -> assertThat(problems()).isEmpty())).contains(warning);
        assertThat(LogCapture.during(() -> start().close())).contains(warning);
    }

    @Test
    void aMisspeltOptionFailsValidationButStopsNoTask() {
        config.put("retry.timout.ms", "1");
        assertThat(problems().get("retry.timout.ms")).contains("did you mean 'retry.timeout.ms'");
        assertThat(LogCapture.during(() -> start().close())).contains("'retry.timout.ms' is ignored");
    }

    @ParameterizedTest
    @CsvSource({
        "retry.backoff.ms, 0, at least 1",
        "retry.backoff.max.ms, 3600001, no more than 3600000",
        "retry.timeout.ms, -2, at least -1",
        "retry.timeout.ms, ${env:TIMEOUT}, config provider named 'env'",
        "errors.deadletterqueue.topic.name, '', would lose invalid records",
        "errors.deadletterqueue.context.headers.enable, false, can't be redriven",
        "consumer.override.isolation.level, '', aborted Kafka transactions",
        "key.converter, '', copy the worker's key.converter",
        "value.converter, '', ExactJsonConverter",
        "accept.risks, *, may only list"
    })
    void anInvalidOptionIsRefusedByValidationAndByTheTask(String key, String value, String problem) {
        config.put(key, value);
        assertThat(problems().values()).singleElement().asString().contains(key, problem);
        assertThatThrownBy(this::start).isInstanceOf(ConfigException.class).hasMessageContainingAll(key, problem);
    }

    @Test
    void requiresHeaderConverterOnlyIfHeaderIsRead() {
        config.put("header.converter", "");
        config.put(idOption, "header.id");
        assertThat(problems()).containsOnlyKeys("header.converter");
        assertThatThrownBy(this::start).hasMessageContaining("header.converter is required");

        config.put(idOption, "value.header.id");
        config.replace("version.from", "value.version");
        assertThat(problems()).isEmpty();

        config.put("when.in", "Placed");
        assertThat(problems()).containsOnlyKeys("header.converter");
        config.put("when.from", "value.type");
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Timestamp, HH:mm:ss.SSSSSSX, Remove the transform",
        "Timestamp, HH:mm:ss.SSS 'SST',",
        "Timestamp, HH:mm:ss.S, exactly three digits",
        "string, HH:mm:ss.S, Write SSS",
        "string, HH:mm:ss.SSSSSS, Write SSS",
        "string, HH:mm:ss.SSS'000',"
    })
    void rejectsFormatInWhichTimestampConverterShiftsTimes(String type, String format, String fix) {
        config.put("transforms", "time");
        config.put("transforms.time.type", "org.apache.kafka.connect.transforms.TimestampConverter$Value");
        config.put("transforms.time.field", "at");
        config.put("transforms.time.target.type", type);
        config.put("transforms.time.format", format);

        if (fix == null) {
            assertThat(problems()).isEmpty();
        } else {
            assertThat(problems().get("transforms.time.format")).contains(fix);
            assertThatThrownBy(this::start).hasMessageContaining(fix);
        }
    }

    @Test
    void validationReportsAnUnreachableServerOnItsAddress() {
        config.remove("connection.validate");
        disconnect();
        assertThat(problems().get(addressOption)).contains("connection.validate=false");
    }

    @Test
    void anOutageIsLoggedWithTheConnectorsNameAndWaitedOut() throws ReflectiveOperationException {
        disconnect();
        try (ContextLogCapture log = new ContextLogCapture("[orders|task-0]");
                SinkTaskHarness running = start()) {
            running.put(event(1, "Placed")).awaitWaiting();
            Waiting.await().until(() -> !log.linesWith("skips no record").isEmpty());
            assertThat(running.metric("waiting-since-ms").longValue()).isPositive();
            assertThat(running.committable()).isZero();

            reconnect();
            running.awaitOutcomes();
            Waiting.await().until(() -> running.poll().metric("waiting").intValue() == 0);
            assertThat(log.linesWith(target)).isNotEmpty().allMatch(line -> line.contains("[orders|task-0]"));
        }
        assertThat(effectsIn(target)).isEqualTo(1);
    }

    @Test
    void theRetryTimeoutStopsTheTaskAndRejectsNothing() {
        config.put("retry.timeout.ms", "200");
        disconnect();
        try (SinkTaskHarness running = start()) {
            assertThatThrownBy(() -> running.write(event(1, "Placed")))
                    .hasMessageContaining("retry.timeout.ms has expired");
            assertThat(running.deadLetters()).isEmpty();
            assertThat(running.committable()).isZero();
        }
    }

    @Test
    void aWaitIsNotedBesideTheOffsetUntilItEnds() {
        try (SinkTaskHarness running = start()) {
            running.write(event(1, "Placed"));
            disconnect();
            running.put(event(2, "Placed")).awaitWaiting();

            Waiting.await()
                    .untilAsserted(() -> assertThat(running.poll().notes())
                            .extracting(CommitMetadata::cause)
                            .containsExactly(WaitCause.UNAVAILABLE));
            reconnect();
            assertThat(running.awaitOutcomes().notes()).allMatch(note -> note.state() == CommitMetadata.State.WORKING);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskThatHasFilteredEverythingNotesThatUnlessNotesAreOff(boolean notes) {
        config.put("when.in", "Paid");
        config.put("offset.notes", Boolean.toString(notes));
        try (SinkTaskHarness running = start()) {
            assertThat(running.write(event(1, "Placed")).notes())
                    .extracting(CommitMetadata::state)
                    .isEqualTo(notes ? List.of(CommitMetadata.State.ALL_FILTERED) : List.of());
            assertThat(running.write(event(2, "Paid")).notes())
                    .allMatch(note -> note.state() == CommitMetadata.State.WORKING);
        }
    }

    @Test
    void previewsWithoutEffectAndSharesDuplicates() {
        write(event(1, "Placed"));
        SinkRecord second = event(2, "Paid");
        try (SinkInspector<?> inspector = ServiceLoader.load(InspectorProvider.class)
                .findFirst()
                .orElseThrow()
                .inspect(config)) {
            assertThat(inspector.preview(second).orElseThrow())
                    .singleElement()
                    .asString()
                    .contains(target, "Paid");
            assertThat(inspector.lookUp(List.of(second)).get(0).finding().isDone())
                    .isFalse();
            assertThat(effectsIn(target)).isEqualTo(1);

            try (DetachedTask detached = inspector.startTask(true)) {
                assertThat(detached.write(second, Duration.ofMinutes(1)).outcome())
                        .isEqualTo(Outcome.APPLIED);
            }

            assertThat(effectsIn(target)).isEqualTo(2);
            assertThat(inspector.lookUp(List.of(second)).get(0).finding()).isIn(Finding.APPLIED, Finding.REPEATABLE);
        }
        assertThat(write(second).deadLetters()).isEmpty();
        assertThat(effectsIn(target)).isEqualTo(2);
    }

    private SinkRecord event(int number, String kind) {
        Struct value = new Struct(SchemaBuilder.struct()
                        .field("name", Schema.STRING_SCHEMA)
                        .build())
                .put("name", kind);
        topic.id(SinkRecords.id(number)).key("order-" + number).version(1).header("eventType", kind);
        return SinkRecords.timestamped(System.currentTimeMillis(), topic.value(value));
    }

    private SinkTaskHarness start() {
        connector.start(config);
        return SinkTaskHarness.start(task, connector.taskConfigs(1).get(0));
    }

    private SinkTaskHarness write(SinkRecord... records) {
        try (SinkTaskHarness running = start()) {
            return running.write(records);
        }
    }

    private Map<String, String> problems() {
        return connector.validate(config).configValues().stream()
                .filter(value -> !value.errorMessages().isEmpty())
                .collect(Collectors.toMap(ConfigValue::name, value -> String.join("; ", value.errorMessages())));
    }
}
