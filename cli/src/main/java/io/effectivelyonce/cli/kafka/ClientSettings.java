package io.effectivelyonce.cli.kafka;

import java.util.HashMap;
import java.util.Map;

/**
 * The address and the credentials of a Kafka client.
 *
 * @param origin where the credentials are configured. Messages show this instead of the user name, which may be an API
 *     key
 */
public record ClientSettings(Map<String, Object> properties, String origin) {

    public static final String GRANTS_PAGE = "docs/reference/deployment.md#kafka-acls";

    public ClientSettings with(String name, Object value) {
        Map<String, Object> changed = new HashMap<>(properties);
        changed.put(name, value);
        return new ClientSettings(changed, origin);
    }

    /** Returns the message for a missing grant, such as "Read on topic orders". Kafka's errors name no operation. */
    public String missingGrant(String grant) {
        return "Kafka denies " + grant + "; grant it to the principal in " + origin + " (" + GRANTS_PAGE + ")";
    }

    /** Leaves out the properties, because they contain passwords. */
    @Override
    public String toString() {
        return origin;
    }
}
