package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.elasticsearch.document.NumberScan;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.elasticsearch.index.MappedField;
import io.effectivelyonce.elasticsearch.index.NotReady;
import io.effectivelyonce.elasticsearch.queue.QueuedOperation;
import io.effectivelyonce.sink.RecordException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Ensures that numbers are indexed with the values that were sent. Before a request, it maps fields for new numbers,
 * and finds the documents with a number that its field's type would alter. A dynamically mapped field gets its type
 * only during the request, so documents with a doubtful number in such a field are checked afterwards. Thread-safe.
 */
final class NumberGuard {
    /** Documents whose field names vary can have any number of paths. */
    private static final int REMEMBERED_PATHS = 1_000;

    private final IndexRegistry indices;
    private final boolean acceptsRounding;

    /** For each index the paths that were still unmapped after a write, as when an ingest pipeline renames a field. */
    private final Map<String, Set<List<String>>> staysUnmapped = new ConcurrentHashMap<>();

    /**
     * The findings of a check.
     *
     * @param problem why the check couldn't be finished, in which case its operations are sent later
     */
    record Result(Map<QueuedOperation, RecordException> invalid, Optional<NotReady> problem) {}

    NumberGuard(IndexRegistry indices, boolean acceptsRounding) {
        this.indices = indices;
        this.acceptsRounding = acceptsRounding;
    }

    /** Checks operations whose indices are ready. */
    Result beforeSending(List<QueuedOperation> operations) throws InterruptedException {
        return check(operations, /* written= */ false);
    }

    /** Checks operations that the server has applied. */
    Result afterSending(List<QueuedOperation> applied) throws InterruptedException {
        return check(acceptsRounding ? List.of() : applied, /* written= */ true);
    }

    private Result check(List<QueuedOperation> operations, boolean written) throws InterruptedException {
        Map<String, List<QueuedOperation>> writes = operations.stream()
                .filter(queued ->
                        !queued.operation().deletes() && queued.stoppedBy().isEmpty())
                .collect(
                        Collectors.groupingBy(queued -> queued.operation().key().index()));
        Map<QueuedOperation, RecordException> invalid = new LinkedHashMap<>();
        for (Map.Entry<String, List<QueuedOperation>> ofIndex : writes.entrySet()) {
            String index = ofIndex.getKey();
            Scanned first = scan(index, ofIndex.getValue());
            Optional<NotReady> problem = updateMapping(index, first, written);
            if (problem.isPresent()) {
                return new Result(Map.of(), problem);
            }
            boolean isCurrent = first.mappingReadAt() == indices.mappingReadAt(index);
            Scanned last = isCurrent ? first : scan(index, ofIndex.getValue());
            invalid.putAll(last.invalid());
            if (written) {
                rememberUnmapped(index, last.scan().doubtfulPaths());
            }
        }
        return new Result(invalid, Optional.empty());
    }

    private record Scanned(NumberScan scan, long mappingReadAt, Map<QueuedOperation, RecordException> invalid) {}

    private Scanned scan(String index, List<QueuedOperation> writes) {
        long readAt = indices.mappingReadAt(index);
        NumberScan scan = new NumberScan(index, indices.mapping(index));
        Map<QueuedOperation, RecordException> invalid = new LinkedHashMap<>();
        for (QueuedOperation queued : writes) {
            if (!queued.numbersFit(readAt)) {
                scan.fault(queued.operation()).ifPresent(fault -> invalid.put(queued, fault));
                if (!scan.wasDoubtful() && !invalid.containsKey(queued)) {
                    queued.setNumbersFit(readAt);
                }
            }
        }
        return new Scanned(scan, readAt, acceptsRounding ? Map.of() : invalid);
    }

    /** A record is invalid only by a mapping that was just read, because an alias may name another index by now. */
    private Optional<NotReady> updateMapping(String index, Scanned scanned, boolean written)
            throws InterruptedException {
        boolean mayHaveNewField = written
                && !staysUnmapped
                        .getOrDefault(index, Set.of())
                        .containsAll(scanned.scan().doubtfulPaths());
        Optional<NotReady> problem =
                mayHaveNewField || !scanned.invalid().isEmpty() ? indices.readMappingAgain(index) : Optional.empty();
        MappedField newFields = scanned.scan().newFields();
        return problem.isPresent() || written || newFields.definition().isEmpty()
                ? problem
                : indices.addNumberFields(index, newFields);
    }

    private void rememberUnmapped(String index, Set<List<String>> paths) {
        if (!paths.isEmpty()) {
            Set<List<String>> known = staysUnmapped.computeIfAbsent(index, absent -> ConcurrentHashMap.newKeySet());
            paths.stream().limit(Math.max(0, REMEMBERED_PATHS - known.size())).forEach(known::add);
        }
    }
}
