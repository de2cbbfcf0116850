package io.effectivelyonce.localstack.elasticsearch;

import io.effectivelyonce.localstack.server.BuildLayout;
import io.effectivelyonce.localstack.server.Jdk;
import java.util.List;

/** The versions of Elasticsearch and OpenSearch that local-stack has. */
public enum ElasticsearchVersion {
    /** The newest Elasticsearch, for a JDK 21 or newer. */
    NEWEST("elasticsearch", "elasticsearch", 21, true, "newest"),
    /** The newest Elasticsearch that runs on a JDK 17. */
    JDK17("elasticsearch-jdk17", "elasticsearch", 17, true, "jdk17"),
    /** The last Elasticsearch 7. */
    ELASTICSEARCH_7("elasticsearch-7", "elasticsearch", 17, false, "elasticsearch7"),
    /** OpenSearch 2. */
    OPENSEARCH_2("opensearch-2", "opensearch", 17, false, "opensearch2"),
    /** OpenSearch 3, for a JDK 21 or newer. */
    OPENSEARCH_3("opensearch-3", "opensearch", 21, false, "opensearch3");

    private final String part;
    private final String server;
    private final int jdk;
    private final boolean modular;
    private final String sources;

    ElasticsearchVersion(String part, String server, int jdk, boolean modular, String sources) {
        this.part = part;
        this.server = server;
        this.jdk = jdk;
        this.modular = modular;
        this.sources = sources;
    }

    /** Whether this machine has a suitable JDK. */
    public boolean runsHere() {
        return Jdk.current().feature() >= jdk || Jdk.atLeast(jdk).isPresent();
    }

    String part() {
        return part;
    }

    /**
     * Whether the server loads its HTTP module with a separate class loader; otherwise everything is on one class path.
     */
    boolean isModular() {
        return modular;
    }

    /** The sources that are compiled against the server's jars, relative to the folder of sources. */
    List<String> sources() {
        return modular
                ? List.of(
                        "shared/TestNode.java",
                        "shared/RootHandler.java",
                        sources + "/Modules.java",
                        sources + "/RootPlugin.java")
                : List.of("any/Launch.java", sources + "/TestNode.java");
    }

    /** The JDK to run it: that of this JVM if it is new enough, because old servers don't run on every newer JDK. */
    Jdk jdk() {
        return Jdk.current().feature() >= jdk
                ? Jdk.current()
                : Jdk.atLeast(jdk)
                        .orElseThrow(() -> new IllegalStateException(this + " needs a JDK " + jdk
                                + " or newer: set ES_JAVA_HOME, or install it in a usual location"));
    }

    String version(BuildLayout layout) {
        String jar = server + "-(\\d[^-]*)\\.jar";
        return layout.jars(part).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches(jar))
                .map(name -> name.replaceAll(jar, "$1"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No server among " + layout.lib(part)));
    }
}
