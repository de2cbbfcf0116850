package io.effectivelyonce.cli.decisions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The decisions about the records of one connector, the oldest first. */
public final class Decisions {

    private final List<Decision> all;
    private final Optional<String> readError;
    private final Map<String, List<Integer>> byRecord = new HashMap<>();
    private final Map<String, List<Integer>> byId = new HashMap<>();
    private final Map<String, Decision> rejected = new HashMap<>();

    /** Takes those that could be read, and the reason if there may be further ones. */
    public Decisions(Collection<Decision> all, Optional<String> readError) {
        this.all = List.copyOf(all);
        this.readError = readError;
        for (int i = 0; i < this.all.size(); i++) {
            Decision each = this.all.get(i);
            if (each.kind() == Decision.Kind.REJECTED) {
                each.record().ifPresent(record -> rejected.put(record, each));
            } else {
                index(byRecord, each.record(), i);
                index(byId, each.eventId(), i);
            }
        }
    }

    private static void index(Map<String, List<Integer>> index, Optional<String> name, int position) {
        name.ifPresent(known ->
                index.computeIfAbsent(known, absent -> new ArrayList<>(1)).add(position));
    }

    public List<Decision> all() {
        return all;
    }

    public Optional<String> readError() {
        return readError;
    }

    /** Whether nothing was decided about its record or event afterwards. */
    public boolean isLast(Decision decision) {
        List<Decision> related = about(decision.record(), decision.eventId());
        return related.indexOf(decision) == related.size() - 1;
    }

    /** The last write of this record by a command that the sink has rejected. */
    public Optional<Decision> lastRejected(String record) {
        return Optional.ofNullable(rejected.get(record));
    }

    /** Those about a record, or about another record of the same event, without rejected writes: they have changed nothing. */
    public List<Decision> about(Optional<String> record, Optional<String> eventId) {
        if (all.isEmpty()) {
            return all;
        }
        return Stream.concat(record.map(byRecord::get).stream(), eventId.map(byId::get).stream())
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .map(all::get)
                .toList();
    }
}
