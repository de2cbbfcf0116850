package io.effectivelyonce.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.ConnectClient;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.SearchCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move-index",
        description = "Copies an index, preserving document versions, and switches the sink to the copy.",
        footer = {
            "  effectively-once move-index sink-products --from products --to products-2 \\%n    --changes mapping.json",
            "  effectively-once move-index sink-products --from products --to products-2 \\%n    --remove-old --execute"
        })
final class MoveIndexCommand extends AbstractCommand {
    private static final String INDEX = "index.name.format";

    @Parameters(paramLabel = "CONNECTOR", description = "A connector's name.")
    String connector;

    @Option(names = "--from", required = true, paramLabel = "INDEX", description = "Index to copy.")
    String from;

    @Option(names = "--to", required = true, paramLabel = "INDEX", description = "Index to create.")
    String to;

    @Option(
            names = "--changes",
            paramLabel = "FILE",
            description = "A JSON merge patch for the old index's mappings and settings.index.")
    Optional<Path> changesFile = Optional.empty();

    @Option(
            names = "--remove-old",
            description = "Delete the old index afterwards, and point its name and aliases at the new index.")
    boolean removeOld;

    @Mixin
    ExecuteOption execute = new ExecuteOption();

    @Override
    int run(Cluster cluster, Report report) {
        Sink sink = cluster.deployedSink(connector);
        SearchCluster search = sink.inspector()
                .cluster()
                .orElseThrow(() ->
                        new CommandException(connector + " doesn't write to an index; specify an Elasticsearch sink"));
        IndexMove copy = new IndexMove(search, from, to);
        Optional<JsonNode> changes = changesFile.map(ConfigFiles::json);
        requireSingleIndex(sink);
        // An earlier run may have done some of the steps, which are then left out.
        boolean sinkNamesCopy = sink.option(INDEX).equals(to);
        if (sinkNamesCopy && copy.isReplaced()) {
            changes.ifPresent(copy::requireCreatedWith);
            report.message("Nothing is left to do: " + from + " points to " + to + ".");
            return ExitCodes.OK;
        }
        copy.requireWholeSource();
        boolean copyExists = copy.existsAsCopy();
        if (copyExists) {
            changes.ifPresent(copy::requireCreatedWith);
        }
        if (sinkNamesCopy && !copyExists) {
            throw CommandException.refused(connector + " already points to " + to + ", which doesn't exist; set "
                    + INDEX + "=" + from + " first");
        }
        requireNoOtherWriter(copy, cluster);
        requireNoLoss(sink, copy, changes, sinkNamesCopy);
        report.field("documents", copy.count(from));
        if (copy.hidesDocuments()) {
            report.message(
                    "The alias " + from + " has a filter or routing, and the documents that it hides are not copied."
                            + " To copy them too, first set " + INDEX + " to the index's own name.");
        }
        if (!execute.confirms(plan(sinkNamesCopy, copyExists), report)) {
            return ExitCodes.OK;
        }
        if (!copyExists) {
            copy.create(changes);
        }
        if (!sinkNamesCopy) {
            BooleanSupplier mayResumeAfterFailure = () -> true;
            cluster.connect()
                    .stopFor(sink.connector(), () -> move(cluster.connect(), copy, report), mayResumeAfterFailure);
        }
        cluster.connect().resume(connector);
        if (removeOld) {
            copy.requireNothingHidden();
            copy.requireUnchanged();
            copy.replaceOld();
        }
        report.message(connector + " writes to " + to + ". " + from
                + (removeOld
                        ? " is now its alias."
                        : " gets no more changes: switch its readers, or run this again with --remove-old."));
        return ExitCodes.OK;
    }

    private void requireSingleIndex(Sink sink) {
        if (!List.of(from, to).contains(sink.option(INDEX))
                || !sink.option("topic.index.map").isEmpty()) {
            throw CommandException.refused(connector + " must write " + from + " alone, with " + INDEX + "=" + from
                    + "; use a separate connector for the index");
        }
    }

    private void requireNoOtherWriter(IndexMove copy, Cluster cluster) {
        List<String> others = OtherIndexWriters.of(copy.oldNames(), copy.oldUuid(), connector, cluster);
        if (!others.isEmpty()) {
            throw CommandException.refused(
                    "nothing was changed, because " + String.join(" and ", others) + " may also write " + from
                            + "; use a separate index for each connector, and read them through an alias");
        }
    }

    /** Refuses a move that would lose documents or their changes. */
    private void requireNoLoss(Sink sink, IndexMove copy, Optional<JsonNode> changes, boolean sinkNamesCopy) {
        if (sinkNamesCopy) {
            copy.requireFinished();
        } else if (sink.option("routing.from").isEmpty()) {
            copy.requireNoRoutingByAlias(changes);
        }
        if (removeOld) {
            copy.requireNothingHidden();
        }
        if (sinkNamesCopy && removeOld) {
            copy.requireUnchanged();
        }
    }

    private String plan(boolean sinkNamesCopy, boolean copyExists) {
        String copying = (copyExists ? "keep " + to + " as an earlier run created it" : "create " + to)
                + ", stop the sink, copy the documents, compare the counts, ";
        return (sinkNamesCopy ? "" : copying) + "resume " + connector + " in " + to + ", and "
                + (removeOld ? "DELETE " : "keep ") + from;
    }

    private void move(ConnectClient connect, IndexMove copy, Report report) {
        report.field("copied", copy.copy(report));
        Map<String, String> config = new HashMap<>(connect.connector(connector).config());
        config.put(INDEX, to);
        connect.configure(connector, config);
    }
}
