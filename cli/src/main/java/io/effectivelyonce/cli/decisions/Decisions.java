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
    private final Optional<String> hidden;
    private final Map<String, List<Integer>> byRecord = new HashMap<>();
    private final Map<String, List<Integer>> byId = new HashMap<>();

    /** Takes those that could be read, and the reason if there may be further ones. */
    public Decisions(Collection<Decision> all, Optional<String> hidden) {
        this.all = List.copyOf(all);
        this.hidden = hidden;
        for (int i = 0; i < this.all.size(); i++) {
            index(byRecord, this.all.get(i).record(), i);
            index(byId, this.all.get(i).eventId(), i);
        }
    }

    private static void index(Map<String, List<Integer>> index, Optional<String> name, int position) {
        name.ifPresent(known ->
                index.computeIfAbsent(known, absent -> new ArrayList<>(1)).add(position));
    }

    public List<Decision> all() {
        return all;
    }

    public Optional<String> hidden() {
        return hidden;
    }

    /** Those about a record, or about another record of the same event. */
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
