package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares each index before its first write, and tracks its state. The registry
 *
 * <ol>
 *   <li>has {@link IndexInitializer} create a missing index, reject an index in which a version would not protect
 *       documents, and record the version source in its mapping. It repeats that from time to time, because an index
 *       may be deleted, rolled over or changed while the task runs, and fails the task if an index was deleted;
 *   <li>adds the fields of the records' schemas, and fields for their numbers, to the mapping;
 *   <li>stores two values in {@code _meta} that reveal a recreated topic: the first range of offsets of each partition
 *       before its first write ({@link FirstRanges}), and later a checkpoint of how far it was read
 *       ({@link IndexCheckpoints});
 *   <li>answers questions about the mapping and the settings that it has read.
 * </ol>
 *
 * <p>If the process dies between two requests, the next task sends the remaining requests. Concurrent tasks make the
 * same changes. If two connectors record different version sources at the same moment, the one whose version source was
 * overwritten notices at its next check, soon after.
 *
 * <p>The name of an index may also be that of an alias or a data stream. Its <em>write index</em> is the concrete index
 * that receives the writes, and a rollover replaces it. The <em>version source</em> specifies where document versions
 * come from. A method that returns an optional {@link NotReady} returns empty if writing may proceed.
 */
public final class IndexRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(IndexRegistry.class);
    private static final Duration RECHECK_AFTER = Duration.ofMinutes(5);
    private static final Duration RECHECK_AFTER_NEW_VERSION_SOURCE = Duration.ofSeconds(10);

    /** How long the mapping behind an alias or a data stream is used for records with a schema. */
    private static final Duration MAPPING_AGE = Duration.ofSeconds(1);

    /**
     * With many names, or many indices behind one, a mapping is used this long for each of them. Otherwise a task would
     * do little but read mappings.
     */
    private static final Duration AGE_PER_MAPPING = Duration.ofMillis(100);

    /**
     * A write of {@code _meta} replaces all of it. After this time, one that another task began at the same moment has
     * usually ended.
     */
    private static final Duration CONCURRENT_WRITE = Duration.ofMillis(200);

    private static final int CHANGE_ATTEMPTS = 3;
    private static final String META = "_meta";

    private final ClusterClient server;
    private final IndexRequirements rules;
    private final IndexInitializer initializer;
    private final boolean compactMaps;
    private final FirstRanges firstRanges = new FirstRanges();
    private final IndexCheckpoints checkpoints = new IndexCheckpoints();

    private final Map<String, Checked> checked = new ConcurrentHashMap<>();

    /** The names whose template lacks fields. A task logs that once. */
    private final Set<String> lackingTemplate = ConcurrentHashMap.newKeySet();

    /** A lock for each index while it is prepared. */
    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    /**
     * What the last check of an index has found.
     *
     * @param readAt when the state was read, on the clock of {@link System#nanoTime()}
     * @param until when the next check is due, on the same clock
     * @param requested the changes that were requested since; if the server has refused them, they aren't requested
     *     again until then
     */
    private record Checked(IndexState state, long readAt, long until, Set<Map<String, Object>> requested) {
        boolean isCurrent() {
            return until - System.nanoTime() > 0;
        }

        /**
         * Takes the state from a later check. It keeps the due time and the requested changes, unless the check was due
         * or has found a new write index, which has none of those changes.
         */
        Checked updatedBy(Checked next) {
            return isCurrent() && state.hasSameWriteIndex(next.state)
                    ? new Checked(next.state, next.readAt, until, requested)
                    : next;
        }
    }

    /**
     * @param credentialsKey the option to check if a privilege is missing
     * @param compactMaps whether maps with text keys are written as objects
     */
    public IndexRegistry(ClusterClient server, IndexRequirements rules, String credentialsKey, boolean compactMaps) {
        this(server, rules, credentialsKey, compactMaps, IndexHistory.NONE);
    }

    public IndexRegistry(
            ClusterClient server,
            IndexRequirements rules,
            String credentialsKey,
            boolean compactMaps,
            IndexHistory history) {
        this.server = server;
        this.rules = rules;
        this.initializer = new IndexInitializer(server, rules, credentialsKey, history);
        this.compactMaps = compactMaps;
    }

    /**
     * Makes sure that an index is ready for writes.
     *
     * @param schemas the schemas of the structs that will be written
     * @return why it isn't at the moment; empty if it is
     * @throws ConnectException if it can't be written to until the index or the configuration is changed
     */
    public Optional<NotReady> ensureReady(String index, Collection<Schema> schemas) throws InterruptedException {
        // one thread at a time, so that a second one doesn't also create or change the index
        synchronized (locks.computeIfAbsent(index, absent -> new Object())) {
            Checked last = checked.get(index);
            boolean known = last != null && last.isCurrent() && (schemas.isEmpty() || isMappingCurrent(last));
            Optional<NotReady> problem = known ? Optional.empty() : prepareAndRemember(index);
            for (Iterator<Schema> each = schemas.iterator(); problem.isEmpty() && each.hasNext(); ) {
                problem = addFields(index, each.next());
            }
            problem = problem.isPresent() ? problem : storeOptions(index);
            return problem.isPresent() ? problem : storeFirstRanges(index);
        }
    }

    /**
     * Returns whether the mapping that was read may still be used. Behind an alias or a data stream it soon expires,
     * because a rollover or a moved alias replaces it without making any write fail.
     */
    private boolean isMappingCurrent(Checked last) {
        int mappings = Math.max(checked.size(), last.state().indices().size());
        long allowedAge = Math.max(MAPPING_AGE.toNanos(), AGE_PER_MAPPING.toNanos() * mappings);
        return !last.state().isAliasOrDataStream() || System.nanoTime() - last.readAt() < allowedAge;
    }

    /** Reads the fields of a ready index again, because the server or a user may have added one. */
    public Optional<NotReady> readMappingAgain(String index) throws InterruptedException {
        synchronized (locks.computeIfAbsent(index, absent -> new Object())) {
            return prepareAndRemember(index);
        }
    }

    /**
     * Adds those of these fields for numbers that a ready index lacks. An ingest pipeline may give their values another
     * type, so behind one they are left to the server.
     */
    public Optional<NotReady> addNumberFields(String index, MappedField numbers) throws InterruptedException {
        synchronized (locks.computeIfAbsent(index, absent -> new Object())) {
            return change(
                    index,
                    () -> writeIndex(index)
                            .filter(concrete -> !rules.hasPipeline(concrete))
                            .map(concrete -> DerivedFields.NUMBERS.missing(numbers, concrete.mapping()))
                            .filter(missing -> !missing.isEmpty()),
                    Duration.ZERO);
        }
    }

    /** Creates an index if it is missing and the sink may create it. Returns why that has failed. */
    public Optional<NotReady> createIfMissing(String index) throws InterruptedException {
        return initializer.createIfMissing(index);
    }

    /** Reads an index as it is, for a preview. It is not made ready. */
    public void readOnly(String index, SearchCluster cluster) {
        long now = System.nanoTime();
        cluster.ask("GET", IndexState.path(index), "")
                .ifPresent(found -> checked.put(
                        index,
                        new Checked(
                                IndexState.of(index, found), /* readAt= */ now, /* until= */ now, new HashSet<>())));
    }

    /**
     * Prepares an index again before its next write, because it has refused one and may have been deleted or replaced.
     */
    public void recheck(String index) {
        checked.computeIfPresent(
                index, (name, last) -> new Checked(last.state(), last.readAt(), System.nanoTime(), last.requested()));
    }

    /** Whether documents with the same routing value may be in several shards of this index. Known once it is ready. */
    public boolean spreadsRouting(String index) {
        return writeIndex(index).filter(IndexState.Concrete::spreadsRouting).isPresent();
    }

    /**
     * Whether this index acknowledges writes before its translog is on disk. Known once it is ready; the setting may
     * change.
     */
    public boolean syncsTranslogLater(String index) {
        return writeIndex(index).filter(IndexState.Concrete::syncsTranslogLater).isPresent();
    }

    /** Whether documents for this index pass through an ingest pipeline. Known once it is ready. */
    public boolean hasPipeline(String index) {
        return writeIndex(index).filter(rules::hasPipeline).isPresent();
    }

    public FirstRanges firstRanges() {
        return firstRanges;
    }

    public IndexCheckpoints checkpoints() {
        return checkpoints;
    }

    /**
     * Writes the {@link IndexCheckpoints} of an index. This never creates the index, and no failure affects the task.
     */
    void storeCheckpoints(String index) throws InterruptedException {
        NodeResponse reply = server.ask("GET", IndexState.path(index), "");
        if (reply instanceof Response found && found.status() == 200) {
            Optional<IndexState.Concrete> writeIndex =
                    IndexState.of(index, found.json()).writeIndex();
            Optional<Map<String, Object>> meta =
                    writeIndex.flatMap(concrete -> checkpoints.addTo(index, concrete.meta()));
            if (meta.isPresent()) {
                reply = server.ask(
                        "PUT",
                        "/" + IndexState.encoded(writeIndex.get().name()) + "/_mapping",
                        JsonObjects.text(Map.of("_meta", meta.get())));
            }
        }
        // A missing privilege has already failed the task at its first range, unless the user accepts that.
        if (reply instanceof Response response && response.status() != 200 && !response.isOutage()) {
            checkpoints.giveUp(index);
        }
    }

    /** Whether a name is that of a data stream, or may become one with its first write. Known once it is ready. */
    public boolean mayBeDataStream(String index) {
        return writesOnce()
                && writeIndex(index).map(IndexState.Concrete::ofDataStream).orElse(true);
    }

    /** Whether documents are only created, so that the index behind a name may change at any time. */
    public boolean writesOnce() {
        return rules.target().writesOnce();
    }

    /** Whether the index was found at its last check. If it wasn't, the server creates it with the first write. */
    public boolean exists(String index) {
        return checked.containsKey(index);
    }

    /**
     * Returns the lives to which the entries of an index's deletes belong, with its own first, or none if the sink
     * needn't read entries for it. Known once it is ready.
     */
    public List<String> livesWithDeleteEntries(String index) {
        return writeIndex(index)
                .filter(rules::readsDeleteEntries)
                .map(IndexState.Concrete::lives)
                .orElse(List.of());
    }

    /** Returns the ID of the entry whose absence shows that the entries of this index's deletes were lost. */
    public Optional<String> sentinel(String index) {
        return writeIndex(index).flatMap(concrete -> IndexMeta.sentinel(concrete.meta()));
    }

    /** Records a {@link #sentinel} that has been stored. During an outage that is left to a later request. */
    public void recordSentinel(String index, String id) throws InterruptedException {
        synchronized (locks.computeIfAbsent(index, absent -> new Object())) {
            change(
                    index,
                    () -> writeIndex(index)
                            .filter(concrete ->
                                    IndexMeta.sentinel(concrete.meta()).isEmpty())
                            .map(concrete -> Map.of(META, IndexMeta.withSentinel(concrete.meta(), id))),
                    Duration.ZERO);
        }
    }

    /** Whether this sink stores an entry for each delete, and has created the index as such a sink. */
    public boolean hasEntriesOfAllDeletes(String index) {
        return rules.remembersDeletes()
                && writeIndex(index)
                        .filter(concrete -> IndexMeta.hasEntriesSinceCreation(concrete.meta()))
                        .isPresent();
    }

    /** Returns a number that changes whenever the {@link #mapping} is read again. */
    public long mappingReadAt(String index) {
        Checked last = checked.get(index);
        return last == null ? 0 : last.readAt();
    }

    /** The fields of an index. Known once it is ready. */
    public MappedField mapping(String index) {
        return writeIndex(index).map(IndexState.Concrete::mapping).orElse(MappedField.EMPTY);
    }

    private Optional<IndexState.Concrete> writeIndex(String index) {
        return Optional.ofNullable(checked.get(index))
                .flatMap(last -> last.state().writeIndex());
    }

    private Optional<NotReady> prepareAndRemember(String index) throws InterruptedException {
        IndexInitializer.Result result = initializer.prepare(index);
        if (result instanceof NotReady notReady) {
            recheck(index);
            return Optional.of(notReady);
        }
        if (result instanceof IndexInitializer.Ready ready) {
            ready.state().writeIndex().ifPresent(concrete -> checkpoints.read(index, concrete.meta()));
            long until = System.nanoTime()
                    + (ready.recordedVersionSource() ? RECHECK_AFTER_NEW_VERSION_SOURCE : RECHECK_AFTER).toNanos();
            checked.merge(
                    index, new Checked(ready.state(), System.nanoTime(), until, new HashSet<>()), Checked::updatedBy);
        } else {
            // The result is LeftToServer: there is no index, and the server creates it with the first write.
            checked.remove(index);
        }
        return Optional.empty();
    }

    private Optional<NotReady> addFields(String index, Schema schema) throws InterruptedException {
        if (writeIndex(index).isEmpty()) {
            return Optional.empty();
        }
        boolean hasFields = !mapping(index).properties().isEmpty();
        Map<String, Object> missing = rules.derivedFields(writeIndex(index).orElseThrow())
                .missing(SchemaMapping.of(schema, compactMaps, hasFields), mapping(index));
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        // A sink that writes with versions rejects a rollover, so only one that writes once needs this warning.
        if (writesOnce() && checked.get(index).state().isAliasOrDataStream() && lackingTemplate.add(index)) {
            LOG.warn(
                    "The index behind {} lacks fields of the records' schema. The sink adds them, but after a rollover"
                            + " the server may guess their types first, and then index 10.75 as 10. If this name rolls"
                            + " over, add these fields to the mappings of its index template: {}",
                    PrintableText.of(index),
                    PrintableText.of(JsonObjects.text(missing)));
        }
        return changeMapping(index, missing, Duration.ZERO);
    }

    private Optional<NotReady> storeOptions(String index) throws InterruptedException {
        return change(index, () -> writeIndex(index).flatMap(rules.options()::mappingChange), CONCURRENT_WRITE);
    }

    /** Writes the first ranges. One that is still missing afterwards is written again before a later request. */
    private Optional<NotReady> storeFirstRanges(String index) throws InterruptedException {
        return change(
                index,
                () -> writeIndex(index)
                        .flatMap(concrete -> firstRanges.updateAndGetMappingChange(index, concrete.meta())),
                CONCURRENT_WRITE);
    }

    /**
     * Changes the mapping and reads it back, several times if other tasks change it too.
     *
     * @param needed returns the change that the most recently read mapping needs
     */
    private Optional<NotReady> change(String index, Supplier<Optional<Map<String, Object>>> needed, Duration pause)
            throws InterruptedException {
        Supplier<Optional<Map<String, Object>>> unrequested = () ->
                needed.get().filter(change -> !checked.get(index).requested().contains(change));
        Optional<NotReady> problem = Optional.empty();
        for (int attempt = 0;
                attempt < CHANGE_ATTEMPTS
                        && problem.isEmpty()
                        && unrequested.get().isPresent();
                attempt++) {
            problem = prepareAndRemember(index); // for what others have written since the last check
            Optional<Map<String, Object>> change = unrequested.get();
            if (problem.isEmpty() && change.isPresent()) {
                problem = changeMapping(index, change.get(), pause);
            }
        }
        return problem;
    }

    /**
     * Requests a change unless it was requested already. Reads the index again after the pause, because another task
     * may have changed the mapping as well.
     */
    private Optional<NotReady> changeMapping(String index, Map<String, Object> change, Duration pause)
            throws InterruptedException {
        Set<Map<String, Object>> requested = checked.get(index).requested();
        if (requested.contains(change)) {
            return Optional.empty();
        }
        String name = writeIndex(index).orElseThrow().name();
        NodeResponse reply = server.ask("PUT", "/" + IndexState.encoded(name) + "/_mapping", JsonObjects.text(change));
        if (reply instanceof NoResponse none) {
            return Optional.of(NotReady.of(none));
        }
        Response response = (Response) reply;
        if (response.isOutage()) {
            return Optional.of(NotReady.outage("the mapping of index " + index + " can't be written: " + response));
        }
        if (!change.containsKey(META)) {
            IndexInitializer.warnUnlessDone(response, name, "its new fields are left to dynamic mapping");
        } else if (response.status() != 200) {
            Optional<NotReady> wait = initializer.afterRefusedMeta(response, name);
            if (wait.isPresent()) {
                recheck(index);
                return wait;
            }
        }
        requested.add(change);
        Thread.sleep(pause.toMillis());
        return prepareAndRemember(index);
    }
}
