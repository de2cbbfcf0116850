package io.effectivelyonce.cli.edits;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.sink.Sink;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Detects an edit that merely refers to the same index by an alias. This requires a request to the server. */
final class IndexAliases {
    private IndexAliases() {}

    /**
     * Returns the later sink, with the earlier one's names if each of the later one's names leads to the same index.
     */
    static Sink withEarlierNames(Sink before, Sink after) {
        boolean mayBeAlias =
                before.writesIndex() && Targets.showAllNames(before, after) && Targets.differ(before, after);
        if (!mayBeAlias || !before.check("the aliases", () -> haveSameIndices(before, after), false)) {
            return after;
        }
        Map<String, String> config = new HashMap<>(after.connector().config());
        Targets.names(before)
                .options()
                .forEach(option -> config.put(option, before.settings().writtenOrDefault(option)));
        return after.cluster().requireSink(new Connector(config, Optional.empty()));
    }

    private static boolean haveSameIndices(Sink before, Sink after) {
        return before.topics().stream().allMatch(topic -> {
            Optional<Set<String>> earlier = indices(topic, before);
            return earlier.filter(found -> found.size() == 1).isPresent() && earlier.equals(indices(topic, after));
        });
    }

    /** Returns the indices behind the name to which the sink writes a topic, or empty if they aren't known. */
    private static Optional<Set<String>> indices(String topic, Sink sink) {
        return Targets.of(topic, sink)
                .map(name -> "/" + URLEncoder.encode(name, UTF_8) + "/_settings/index.uuid")
                .flatMap(path -> sink.inspector().cluster().flatMap(server -> server.ask("GET", path, "")))
                .map(Map::keySet);
    }
}
