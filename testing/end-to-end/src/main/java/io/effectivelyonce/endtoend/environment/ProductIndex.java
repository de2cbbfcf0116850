package io.effectivelyonce.endtoend.environment;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The index of products. It is behind an alias, so that the documents can move to a new index. */
public final class ProductIndex {
    /** The alias that the sink writes to. */
    public static final String ALIAS = "products";

    /**
     * The versions of deleted documents are kept for an hour instead of a minute, because old events may arrive late.
     */
    private static final String SETTINGS =
            "{\"settings\":{\"number_of_replicas\":0,\"index.translog.sync_interval\":\"1h\",\"index.gc_deletes\":\"1h\"},"
                    + "\"mappings\":{\"properties\":{\"sku\":{\"type\":\"keyword\"},\"name\":{\"type\":\"text\"},"
                    + "\"priceCents\":{\"type\":\"long\"}}}}";

    private final SearchApi search;
    private int number = 1;

    ProductIndex(SearchApi search) {
        this.search = search;
    }

    void create() throws IOException {
        search.request("PUT", "/" + index(), SETTINGS);
        search.request(
                "POST",
                "/_aliases",
                "{\"actions\":[{\"add\":{\"index\":\"" + index() + "\",\"alias\":\"" + ALIAS + "\"}}]}");
    }

    private String index() {
        return ALIAS + "-" + number;
    }

    /**
     * Sets whether the server syncs the translog to disk before it answers a request, which is the default, or later.
     */
    public void syncItsLog(boolean withEachRequest) {
        String durability = withEachRequest ? "request" : "async";
        try {
            search.request("PUT", "/" + ALIAS + "/_settings", "{\"index.translog.durability\":\"" + durability + "\"}");
        } catch (IOException e) {
            throw new UncheckedIOException("The index could not be set", e);
        }
    }

    /** A name for the index that the documents move to. */
    public String nextName() {
        number++;
        return index();
    }
}
