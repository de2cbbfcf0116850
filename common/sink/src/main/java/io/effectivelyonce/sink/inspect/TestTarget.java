package io.effectivelyonce.sink.inspect;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The servers that a test of a connector writes to, in place of those in the connector's configuration.
 *
 * @param url the address of the database, the search server or the HTTP service
 * @param deliveryTableUrl the JDBC URL of the database for the HTTP sink's delivery table
 * @param user the user of the database or the search server
 */
public record TestTarget(
        String url, Optional<String> deliveryTableUrl, Optional<String> user, Optional<String> password) {

    /**
     * Returns a copy of the options with this target's credentials. All options that say how to reach the real server
     * are removed, because a proxy or a driver option could lead there whatever the URL is, and the real credentials
     * must not be sent elsewhere.
     *
     * @param connectionOptions matches the beginning of the names of the options to remove
     */
    public Map<String, String> replaceConnection(
            Map<String, String> props, Pattern connectionOptions, String userOption, String passwordOption) {
        Map<String, String> changed = new HashMap<>(props);
        changed.keySet().removeIf(option -> connectionOptions.matcher(option).lookingAt());
        user.ifPresent(name -> changed.put(userOption, name));
        password.ifPresent(secret -> changed.put(passwordOption, secret));
        return changed;
    }

    /** Shows none of the fields, so that the password can't get into a log. */
    @Override
    public String toString() {
        return "TestTarget";
    }
}
