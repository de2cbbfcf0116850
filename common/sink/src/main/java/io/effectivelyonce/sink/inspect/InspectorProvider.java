package io.effectivelyonce.sink.inspect;

import java.util.Map;
import org.apache.kafka.connect.sink.SinkConnector;

/** The service by which the command-line tool finds a sink. */
public interface InspectorProvider {
    SinkConnector connector();

    /** Reads a configuration whose references to secrets are resolved. Needs no server. */
    SinkInspector<?> inspect(Map<String, String> configured);
}
