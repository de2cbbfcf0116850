package io.effectivelyonce.database;

/**
 * The names of a plugin's connection options, for messages.
 *
 * @param url the option of the JDBC URL
 * @param user the option of the role
 * @param password the option of the role's password
 * @param driverPrefix the prefix of options that are handed to the driver as properties
 */
public record ConnectionOptionNames(String url, String user, String password, String driverPrefix) {
    /**
     * Whether options can set the driver's properties. If only the URL can, the prefix begins with the URL's option.
     */
    boolean hasDriverOptions() {
        return !driverPrefix.startsWith(url);
    }
}
