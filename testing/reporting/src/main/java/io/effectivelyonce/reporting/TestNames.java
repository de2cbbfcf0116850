package io.effectivelyonce.reporting;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestIdentifier;

/** The names by which the build's messages call a test. */
final class TestNames {
    private TestNames() {}

    /** The simple name of the outermost class, or the engine's name if the engine itself has failed. */
    static String className(TestIdentifier test) {
        List<UniqueId.Segment> segments = test.getUniqueIdObject().getSegments();
        String name = segments.get(Math.min(1, segments.size() - 1)).getValue();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** The outermost class, followed by the nested classes, the method and the number of the case. */
    static String fullName(TestIdentifier test) {
        return className(test)
                + test.getUniqueIdObject().getSegments().stream()
                        .skip(2)
                        .map(segment -> " " + simpleName(segment))
                        .collect(Collectors.joining());
    }

    /** Leaves out a method's parameters, and the class that JUnit puts before a method from another package. */
    private static String simpleName(UniqueId.Segment segment) {
        return segment.getValue().replaceFirst("\\(.*", "").replaceFirst("^[^#]+#", "");
    }
}
