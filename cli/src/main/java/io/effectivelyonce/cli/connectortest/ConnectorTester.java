package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.RecordInspector;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.UnrecognisedRetry;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.task.DetachedTask.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Delivers the records of a file to a sink's real task one at a time, and then redelivers them at new offsets. Nothing
 * is written unless every line can be parsed and the configuration is valid for the target.
 *
 * @param sink a sink whose configuration points to the test's target
 * @param timeout how long to wait for the outcome of each record
 */
public record ConnectorTester(Sink sink, Duration timeout, Report report) {

    /** Prints the outcomes, and returns whether all were as expected. */
    public boolean run(Path file, boolean withRetries) {
        // Reading the lines needs the converters and the sink, which an invalid configuration can't supply.
        if (!isValid(/* withServers= */ false)) {
            return false;
        }
        List<TestRecord> records = RecordsFile.read(file, sink);
        if (!isValid(/* withServers= */ true)) {
            return false;
        }
        List<InspectedRecord> before =
                sink.records().lookUp(records.stream().map(TestRecord::record).toList());
        List<RecordResult> results = new ArrayList<>();
        try (DetachedTask task = sink.inspector().startTask(TaskPurpose.TEST)) {
            deliverAll(task, records, before, results);
            if (withRetries) {
                retryAll(task, results);
            }
        } finally {
            report.table("records", results.stream().map(RecordResult::row).toList());
        }
        return summarize(results, withRetries);
    }

    private boolean isValid(boolean withServers) {
        List<ReportRow> problems = new ArrayList<>();
        sink.problems(withServers)
                .forEach((option, problem) ->
                        problems.add(new ReportRow().cell("option", option).below("why", problem.message())));
        if (!problems.isEmpty()) {
            report.table("problems", problems);
            report.message("The configuration is not valid for this target, so no record was delivered."
                    + " Its address and credentials come from --target, --delivery-table, --user and the password.");
        }
        return problems.isEmpty();
    }

    /**
     * @param before what the target showed of each record before the test
     * @param results gets each result at once, so that it is printed even if a later record fails the task
     */
    private void deliverAll(
            DetachedTask task, List<TestRecord> records, List<InspectedRecord> before, List<RecordResult> results) {
        SharedIdCheck sharedIds = new SharedIdCheck(sink);
        for (int i = 0; i < records.size(); i++) {
            report.progress("delivering records", i, records.size());
            TestRecord record = records.get(i);
            Optional<String> id = sink.records().id(record.record());
            Result first = deliver(task, record, record.record());
            Optional<String> problem = sharedIds.check(record.line(), before.get(i), first.outcome());
            results.add(new RecordResult(
                    record, id, problem, first, /* retry= */ Optional.empty(), /* repetition= */ Optional.empty()));
        }
        if (results.stream().noneMatch(result -> result.first().outcome() == Outcome.APPLIED)) {
            results.replaceAll(RecordResult::inTestWithoutEffect);
        }
    }

    private void retryAll(DetachedTask task, List<RecordResult> results) {
        for (int i = 0; i < results.size(); i++) {
            report.progress("delivering records again", i, results.size());
            TestRecord record = results.get(i).record();
            Supplier<UnrecognisedRetry> cause = () -> sink.records().explainRetry(record.record(), record.retry());
            results.set(i, results.get(i).retried(deliver(task, record, record.retry()), cause));
        }
    }

    private Result deliver(DetachedTask task, TestRecord line, ConsumerRecord<byte[], byte[]> raw) {
        try {
            Result result = sink.records().write(task, raw, timeout);
            String hint = result.reason().startsWith(RecordInspector.KEY_STAGE)
                    ? "; if the topic's keys aren't strings, as with LongConverter, put the key's bytes in key-base64"
                    : "";
            return new Result(result.outcome(), readable(result.reason()) + hint);
        } catch (ConnectException e) {
            throw CommandException.refused(
                    "the task has failed at the record in line " + line.line() + ": " + readable(e.getMessage()));
        }
    }

    /** Masks secrets, and removes the record's position, because the line number already says which record is meant. */
    private String readable(String message) {
        return sink.secrets().mask(RecordPosition.removedFrom(message));
    }

    private boolean summarize(List<RecordResult> results, boolean withRetries) {
        long unexpected =
                results.stream().filter(result -> !result.isAsExpected()).count();
        long repeated = results.stream().filter(RecordResult::isRepeated).count();
        report.message("Records: " + results.size() + ". Unexpected outcomes: " + unexpected + ". "
                + (withRetries
                        ? "Not deduplicated on redelivery: " + repeated + "."
                        : "They were not delivered again."));
        return unexpected == 0 && repeated == 0;
    }
}
