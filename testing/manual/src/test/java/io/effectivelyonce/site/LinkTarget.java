package io.effectivelyonce.site;

/**
 * The target of a link.
 *
 * @param path the path of a file, relative to the page; empty for the page itself; a complete URL for a target outside
 *     of the checkout
 * @param anchor the anchor of a heading; empty if the link has none
 */
record LinkTarget(String path, String anchor) {
    static LinkTarget of(String link) {
        int hash = link.indexOf('#');
        return hash < 0 ? new LinkTarget(link, "") : new LinkTarget(link.substring(0, hash), link.substring(hash + 1));
    }

    boolean isOutside() {
        return path.matches("[a-z]+:.*");
    }

    boolean isPage() {
        return path.isEmpty() || path.endsWith(".md");
    }
}
