package io.effectivelyonce.sink.inspect;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the names that Elasticsearch and OpenSearch assign to the backing indices of a data stream. */
public final class DataStreams {

    private static final Pattern GENERATION = Pattern.compile("-(\\d{6,18})$");

    private DataStreams() {}

    /**
     * Returns the generation of an index of this data stream, or 0 for any other index. The highest generation takes
     * the writes. The date of creation doesn't show that, because an index gets a new one when it is shrunk or
     * restored.
     */
    public static long generation(String stream, String index) {
        Matcher generation = GENERATION.matcher(index);
        return index.contains(".ds-" + stream + "-") && generation.find() ? Long.parseLong(generation.group(1)) : 0;
    }
}
