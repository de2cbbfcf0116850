package io.effectivelyonce.source.mysql;

import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The indexes of a table that the optimizer may use.
 *
 * @param columns the columns of each, by its name
 */
record Indexes(Map<String, List<String>> columns) {
    static Indexes of(List<Index> all) {
        Map<String, List<String>> columns = new LinkedHashMap<>();
        all.stream().filter(Index::visible).forEach(index -> columns.put(index.name(), index.columns()));
        return new Indexes(columns);
    }

    List<String> primaryKey() {
        return columns.getOrDefault("PRIMARY", List.of());
    }

    /**
     * The name of an index that begins with the first columns, in any order, and then the others. InnoDB ends each with
     * the primary key.
     */
    Optional<String> beginningWith(List<String> first, List<String> following) {
        int length = first.size() + following.size();
        return columns.keySet().stream()
                .filter(name -> {
                    List<String> parts = Stream.concat(columns.get(name).stream(), primaryKey().stream())
                            .toList();
                    return parts.size() >= length
                            && parts.subList(0, first.size()).containsAll(first)
                            && parts.subList(first.size(), length).equals(following);
                })
                .findFirst();
    }
}
