package io.effectivelyonce.benchmarks;

import io.effectivelyonce.localstack.connect.WorkerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A version of the plugins that a benchmark measures: the checkout's, or the one that {@code --against} names.
 *
 * @param index the position among the run's builds
 */
public record Build(int index, Path archive) {
    /** The end of the names of the other build's candidates and ratios. */
    static final String OTHER = " (other)";

    /** The name of this build's candidate in the report. */
    public String name(String candidate) {
        return index == 0 ? candidate : candidate + OTHER;
    }

    /** Gives a worker these plugins, and a cluster of its own for this kind of work. */
    public void install(WorkerSettings worker, String kind) {
        worker.plugin(archive)
                .properties(Map.of("header.converter", "org.apache.kafka.connect.storage.StringConverter"));
        for (String own : List.of("group.id", "config.storage.topic", "offset.storage.topic", "status.storage.topic")) {
            worker.set(own, own.replaceFirst("[.].*", "") + "-" + kind + "-" + index);
        }
    }
}
