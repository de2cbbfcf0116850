package io.effectivelyonce.sink.inspect;

import io.effectivelyonce.sink.task.SinkOptions;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkConnector;

/** Each sink implements this service, which the CLI finds with a {@code ServiceLoader}. */
public interface InspectorProvider {
    SinkConnector connector();

    SinkOptions options();

    /** Returns the inspector for a configuration whose config providers are resolved. This contacts no server. */
    SinkInspector<?> inspect(Map<String, String> configured);

    /**
     * Returns a configuration that writes to a test's target. None of its options refers to a server of the given
     * configuration, or holds credentials for one. Config providers need not be resolved.
     */
    Map<String, String> redirect(Map<String, String> configured, TestTarget target);
}
