package io.effectivelyonce.sink.inspect;

import java.util.Map;
import org.apache.kafka.connect.sink.SinkConnector;

/** The service by which the command-line tool finds a sink. */
public interface InspectorProvider {
    SinkConnector connector();

    /** Reads a configuration whose references to secrets are resolved. Needs no server. */
    SinkInspector<?> inspect(Map<String, String> configured);

    /**
     * Returns a configuration that writes to a test's target. No option of it names a server of the given configuration, or holds
     * credentials for one. References to secrets need not be resolved.
     */
    Map<String, String> redirect(Map<String, String> configured, TestTarget target);
}
