package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Validates node URLs. Error messages never contain a URL, because it might contain a password. */
final class NodeUrlsValidator implements ConfigDef.Validator {

    @Override
    public void ensureValid(String name, Object value) {
        List<?> urls = (List<?>) value;
        if (urls == null) {
            return; // Connect reports a missing option
        }
        if (urls.isEmpty()) {
            throw new ConfigException(name + " must contain at least one node, as in http://search-1:9200");
        }
        for (int i = 0; i < urls.size(); i++) {
            check(name + ", address " + (i + 1), (String) urls.get(i));
        }
    }

    private static void check(String where, String url) {
        if (url.indexOf('@') >= 0) {
            throw new ConfigException(
                    where + " contains credentials, which everybody who can read the configuration would see; use "
                            + SecurityOptions.USERNAME + " and " + SecurityOptions.PASSWORD);
        }
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw new ConfigException(where + " is not a URL; expected something like http://search-1:9200");
        }
        if (uri.getHost() == null
                && uri.getRawAuthority() != null
                && uri.getRawAuthority().indexOf('_') >= 0) {
            throw new ConfigException(
                    where + " has a host name with '_', which Java refuses to connect to, because host names must"
                            + " not contain it; rename the host (in Docker: a network alias), or use its address");
        }
        if (!("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))
                || uri.getHost() == null) {
            throw new ConfigException(
                    where + " must start with http:// or https:// and a host, as in http://search-1:9200");
        }
        if (uri.getPort() == 0 || uri.getPort() > 65_535) {
            throw new ConfigException(where + " has an invalid port; ports go from 1 to 65535");
        }
        if (uri.getRawQuery() != null || uri.getRawFragment() != null) {
            throw new ConfigException(where + " must not have a query or a fragment");
        }
    }

    /** The nodes, without a slash at the end. */
    static List<URI> parse(List<String> urls) {
        return urls.stream().map(url -> URI.create(url.replaceAll("/+$", ""))).toList();
    }

    @Override
    public String toString() {
        return "URLs of nodes, without credentials";
    }
}
