package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.selector.CompositeId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A copy that es-versioned-sink writes. A document's id is its key's columns, sorted by name. */
final class IndexCopy implements Copy {
    private static final String SCROLL = "10m";
    private static final Pattern ID_PART = Pattern.compile("(?s)(?:^|\\|)((?:[^|\\\\]|\\\\.)*+)");

    private final Sink sink;
    private final SearchCluster cluster;
    private final String index;
    /** For each part of an id, its place in the key. */
    private final List<Integer> order;

    IndexCopy(FollowedTable followed, SearchCluster cluster, List<SqlTable.Column> key) {
        this.sink = followed.sink();
        this.cluster = cluster;
        this.index = index(sink, followed.routed());
        this.order = IntStream.range(0, key.size())
                .boxed()
                .sorted(Comparator.comparing(position -> key.get(position).name()))
                .toList();
        if (!sink.option("document.id.from").matches("|key") || Boolean.parseBoolean(sink.option("key.ignore"))) {
            throw FollowedTable.refusal("the ids of its documents aren't the records' keys");
        }
        for (SqlTable.Column column : key) {
            if (column.type().matches("(?i)bool.*") || !column.kind().isSentAsItsText()) {
                throw FollowedTable.refusal("a key of the type " + column.type() + " can't be found as an id");
            }
        }
    }

    private static String index(Sink sink, String topic) {
        String format = sink.option("index.name.format");
        String lower = topic.toLowerCase(Locale.ROOT);
        String index = OptionText.list(sink.connector().config(), "topic.index.map").stream()
                .map(entry -> entry.split("\\s*:\\s*", 2))
                .filter(entry -> entry[0].equals(topic))
                .map(entry -> entry[1])
                .findFirst()
                .orElse((format.isEmpty() ? lower : format)
                        .replace("${topic}", lower)
                        .replace("${topic.table}", lower.substring(lower.lastIndexOf('.') + 1)));
        if (index.contains("${")) {
            throw FollowedTable.refusal("index.name.format depends on the record");
        }
        return index;
    }

    @Override
    public Optional<ValueKind> comparison(SqlTable.Column column) {
        boolean numeric =
                column.kind().isTemporal() && sink.option("date.format").equalsIgnoreCase("numeric");
        return Optional.of(column.kind()).filter(kind -> kind != ValueKind.OTHER && !numeric);
    }

    @Override
    public Map<List<String>, CopiedRow> find(List<SqlTable.Column> columns, Collection<List<String>> keys) {
        Map<String, List<String>> byId = new HashMap<>();
        keys.forEach(key -> byId.put(
                CompositeId.of(
                        key.size() == order.size()
                                ? order.stream().map(key::get).toList()
                                : key),
                key));
        Map<List<String>, CopiedRow> rows = new HashMap<>();
        for (Map<?, ?> document : objects(
                ask(path("_mget"), Map.of("ids", List.copyOf(byId.keySet()))).get("docs"))) {
            if (document.get("error") instanceof Map<?, ?> error
                    && !"index_not_found_exception".equals(error.get("type"))) {
                throw new CommandException("index " + index + " can't be read (" + error.get("type") + ")");
            }
            if (Boolean.TRUE.equals(document.get("found"))) {
                if (!(document.get("_source") instanceof Map<?, ?> source)) {
                    throw new CommandException("index " + index + " keeps no _source");
                }
                Map<String, String> values = new HashMap<>();
                columns.forEach(column -> values.put(column.name(), text(column, source.get(column.name()))));
                rows.put(
                        byId.get(document.get("_id")), new CopiedRow(values, String.valueOf(document.get("_version"))));
            }
        }
        return rows;
    }

    private static String text(SqlTable.Column column, Object value) {
        if (value instanceof String text) {
            try {
                return column.kind() == ValueKind.BYTES
                        ? HexFormat.of().formatHex(Base64.getDecoder().decode(text))
                        : text;
            } catch (IllegalArgumentException e) {
                return text;
            }
        }
        if (value instanceof Map || value instanceof List) {
            return JsonObjects.text(value);
        }
        return Objects.toString(value, null);
    }

    /** A scroll is the one way through all ids that every version of both servers has. */
    @Override
    public void keys(Consumer<List<List<String>>> action) {
        Map<String, Object> page = ask(
                path("_search?scroll=" + SCROLL),
                Map.of("size", SqlTable.PAGE, "_source", false, "sort", List.of("_doc")));
        while (page.get("hits") instanceof Map<?, ?> hits) {
            if (page.get("_shards") instanceof Map<?, ?> shards && ((Number) shards.get("failed")).intValue() > 0) {
                throw new CommandException("a shard of " + index + " doesn't answer");
            }
            List<List<String>> keys = objects(hits.get("hits")).stream()
                    .map(hit -> key((String) hit.get("_id")))
                    .toList();
            Object scroll = page.get("_scroll_id");
            if (keys.isEmpty()) {
                cluster.ask("DELETE", "/_search/scroll", JsonObjects.text(Map.of("scroll_id", scroll)));
                return;
            }
            action.accept(keys);
            page = ask("/_search/scroll", Map.of("scroll", SCROLL, "scroll_id", scroll));
            if (page.isEmpty()) {
                throw new CommandException("the search through " + index + " has expired; raise --rate");
            }
        }
    }

    /** An id that no key makes stays whole, and so is found in no source. */
    private List<String> key(String id) {
        List<String> parts = ID_PART.matcher(id)
                .results()
                .map(part -> part.group(1).replaceAll("(?s)\\\\(.)", "$1"))
                .toList();
        return order.size() == 1
                        || parts.size() != order.size()
                        || !CompositeId.of(parts).equals(id)
                ? List.of(id)
                : IntStream.range(0, parts.size())
                        .mapToObj(position -> parts.get(order.indexOf(position)))
                        .toList();
    }

    private String path(String rest) {
        return "/" + URLEncoder.encode(index, StandardCharsets.UTF_8) + "/" + rest;
    }

    /** Empty if the index doesn't exist. */
    private Map<String, Object> ask(String path, Map<String, Object> request) {
        return cluster.ask("POST", path, JsonObjects.text(request)).orElse(Map.of());
    }

    private static List<Map<?, ?>> objects(Object list) {
        return list instanceof List<?> elements
                ? elements.stream()
                        .<Map<?, ?>>map(element -> (Map<?, ?>) element)
                        .toList()
                : List.of();
    }

    @Override
    public boolean followsDeletes() {
        return sink.option("behavior.on.null.values").equalsIgnoreCase("delete");
    }

    @Override
    public void close() {} // the connection is the sink's

    @Override
    public String toString() {
        return index;
    }
}
