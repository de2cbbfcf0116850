package io.effectivelyonce.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.SqlTable.Column;
import io.effectivelyonce.cli.verify.SqlTable.TableRow;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.inspect.IndexDefinition;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.selector.CompositeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the index into which the Elasticsearch sink replicates a source table. A document's ID joins the values of the
 * key's columns, sorted by name.
 */
final class IndexCopyReader implements CopyReader {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Matches one part of a composite ID. A bar separates the parts, and a backslash escapes a character. */
    private static final Pattern ID_PART = Pattern.compile("(?s)(?:^|\\|)((?:[^|\\\\]|\\\\.)*+)");

    private final Sink sink;
    private final SearchCluster cluster;
    private final String index;
    private final IndexScan scan;
    private final List<Column> key;
    /** True if the index has a synthetic or derived {@code _source}, which may differ from what was sent. */
    private final boolean rebuildsSource;

    private final IndexDefinition definition;
    private final IngestPipelines pipelines;
    /** The columns of the primary key in the order in which a document's ID has their values. */
    private final List<Column> idParts;

    /** Describes the entry of a delete for those keys of the last look-up that have one instead of a document. */
    private final Map<List<String>, String> deleted = new HashMap<>();

    IndexCopyReader(FollowedTable followed, SearchCluster cluster, List<Column> key) {
        this.sink = followed.sink();
        this.cluster = cluster;
        this.index = sink.targetOf(followed.routed())
                .orElseThrow(() -> FollowedTable.notComparable("index.name.format depends on the record"))
                .get(0);
        this.scan = new IndexScan(cluster, index);
        this.key = key;
        this.idParts = key.stream().sorted(Comparator.comparing(Column::name)).toList();
        if (!sink.option("document.id.from").equals("key") || Boolean.parseBoolean(sink.option("key.ignore"))) {
            throw FollowedTable.notComparable("the IDs of its documents aren't the records' keys");
        }
        this.definition = readDefinition();
        List<String> names = new ArrayList<>(definition.ingestPipelines());
        if (!sink.option("pipeline").isEmpty()) {
            names.add(sink.option("pipeline"));
        }
        this.rebuildsSource = definition.rebuildsSource();
        this.pipelines = new IngestPipelines(cluster, names);
    }

    private IndexDefinition readDefinition() {
        try {
            return IndexDefinition.read(cluster, index);
        } catch (SearchCluster.RefusedException e) {
            // A principal that may read only the documents can still compare them.
            return new IndexDefinition(Map.of());
        }
    }

    @Override
    public Optional<String> keyLimit() {
        return key.stream()
                .filter(column ->
                        column.type().matches("(?i)bool.*") || !column.kind().isSentAsItsText())
                .findFirst()
                .map(column -> "a key of the type " + column.type() + " can't be found as an ID");
    }

    @Override
    public Optional<String> rewriter(Column source) {
        if (rebuildsSource) {
            return Optional.of("the index has a synthetic or derived source");
        }
        if (definition.hasVector(source.name())) {
            return Optional.of("the index maps it as a vector, which Elasticsearch may leave out of _source");
        }
        return pipelines.write(source.name()) ? Optional.of("an ingest pipeline writes it") : Optional.empty();
    }

    @Override
    public boolean hasIngestPipeline() {
        return pipelines.exist();
    }

    @Override
    public Optional<Column> counterpart(Column source) {
        return Optional.of(source);
    }

    @Override
    public Optional<ValueKind> comparison(Column source) {
        boolean numeric = sink.option("date.format").equalsIgnoreCase("numeric");
        return Optional.of(source.kind()).filter(kind -> kind != ValueKind.OTHER && !(numeric && kind.isTemporal()));
    }

    @Override
    public void find(List<Column> columns, List<List<String>> keys, BiConsumer<List<String>, TableRow> action) {
        SearchCluster.lookUpInParts(keys, each -> index, part -> {
            Map<List<String>, TableRow> rows = lookUp(columns, part);
            part.forEach(each -> action.accept(each, rows.get(each)));
        });
    }

    private Map<List<String>, TableRow> lookUp(List<Column> columns, List<List<String>> keys) {
        Map<String, List<String>> byId = new HashMap<>();
        keys.forEach(each -> byId.put(idOf(each), each));
        Map<List<String>, TableRow> rows = new HashMap<>();
        for (JsonNode document : scan.documents(List.copyOf(byId.keySet()))) {
            String error = document.at("/error/type").asText();
            if (!error.isEmpty() && !error.equals("index_not_found_exception")) {
                throw new CommandException("index " + index + " can't be read (" + error + ")");
            }
            if (document.path("found").asBoolean()) {
                List<String> found = byId.get(document.get("_id").asText());
                rows.put(found, new TableRow(found, values(document, columns)));
            }
        }
        findDeleteEntries(keys.stream().filter(each -> !rows.containsKey(each)).toList());
        return rows;
    }

    private void findDeleteEntries(List<List<String>> missing) {
        deleted.clear();
        List<String> lives = definition.livesWithDeleteEntries();
        if (!lives.isEmpty() && !Risk.RESTORED_DOCUMENTS.isAcceptedIn(Map.of(Risk.OPTION, sink.option(Risk.OPTION)))) {
            Map<List<String>, List<String>> entries = new HashMap<>();
            missing.forEach(each -> entries.put(each, DeleteEntries.ids(lives, idOf(each), Optional.empty())));
            Map<String, Long> versions = DeleteEntries.lookUp(
                    cluster, entries.values().stream().flatMap(List::stream).toList());
            entries.forEach((each, ids) -> DeleteEntries.newest(ids, versions)
                    .ifPresent(entry -> deleted.put(each, DeleteEntries.describe(entry, versions.get(entry)))));
        }
    }

    @Override
    public Optional<String> rememberedDelete(List<String> parts) {
        return Optional.ofNullable(deleted.get(parts));
    }

    private Map<String, String> values(JsonNode document, List<Column> columns) {
        if (!document.has("_source")) {
            throw new CommandException("index " + index + " keeps no _source");
        }
        Map<String, String> values = new HashMap<>();
        values.put("_version", document.path("_version").asText());
        columns.forEach(column ->
                values.put(column.name(), text(column, document.get("_source").path(column.name()))));
        return values;
    }

    private static String text(Column column, JsonNode value) {
        if (column.kind() == ValueKind.BYTES && value.isTextual()) {
            try {
                return HexFormat.of().formatHex(value.binaryValue());
            } catch (IOException e) {
                return value.asText();
            }
        }
        if (column.type().equals(SqlTable.SET) && value.isArray()) {
            return value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","));
        }
        return value.isContainerNode() ? value.toString() : value.asText(null);
    }

    @Override
    public void forEachKeyPage(Consumer<List<List<String>>> action) {
        scan.forEachIdPage(ids -> action.accept(ids.stream().map(this::keyOf).toList()));
    }

    private String idOf(List<String> parts) {
        return CompositeId.of(reordered(parts, key, idParts));
    }

    /**
     * Splits a document's ID into a primary key. An ID that no key could produce stays in one piece, so that it matches
     * no source row.
     */
    private List<String> keyOf(String id) {
        List<String> parts = ID_PART.matcher(id)
                .results()
                .map(part -> part.group(1).replaceAll("(?s)\\\\(.)", "$1"))
                .toList();
        boolean composite = key.size() > 1
                && parts.size() == key.size()
                && CompositeId.of(parts).equals(id);
        return composite ? reordered(parts, idParts, key) : List.of(id);
    }

    /** Puts values that are in the order of one list of columns into the order of the other. */
    private static List<String> reordered(List<String> values, List<Column> from, List<Column> to) {
        return values.size() == from.size()
                ? to.stream().map(from::indexOf).map(values::get).toList()
                : values;
    }

    /** A delete without a version would raise the document's version to an offset that the sink may yet write. */
    @Override
    public String deletion(List<String> parts, TableRow row) {
        ObjectNode action = JSON.createObjectNode();
        action.putObject("delete")
                .put("_index", index)
                .put("_id", idOf(parts))
                .put("version", Long.parseLong(row.values().get("_version")))
                .put("version_type", "external_gte");
        return action.toString();
    }

    @Override
    public boolean followsDeletes() {
        return sink.option("behavior.on.null.values").equalsIgnoreCase("delete");
    }

    @Override
    public String toString() {
        return index;
    }
}
