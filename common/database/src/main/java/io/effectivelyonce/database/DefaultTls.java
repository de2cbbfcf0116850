package io.effectivelyonce.database;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides whether a connection without TLS settings verifies its server. It does unless the server is on this machine,
 * because the drivers would otherwise send the password to anyone who impersonates the server.
 */
public final class DefaultTls {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?|::1|");

    /** With these properties, the connection takes a local socket or one that a cloud's plugin protects. */
    private static final Set<String> OTHER_SOCKETS = Set.of("socketfactory", "localsocket", "pipe");

    private DefaultTls() {}

    /** Returns whether a connection to these hosts, with driver properties of these names, can cross a network. */
    public static boolean crossesNetwork(List<String> hosts, Collection<String> properties) {
        return !hosts.stream().allMatch(LOOPBACK.asMatchPredicate())
                && properties.stream().noneMatch(name -> OTHER_SOCKETS.contains(name.toLowerCase(Locale.ROOT)));
    }
}
