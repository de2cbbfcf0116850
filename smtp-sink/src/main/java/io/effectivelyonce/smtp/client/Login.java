package io.effectivelyonce.smtp.client;

/**
 * The credentials of a connection.
 *
 * @param user empty if the connection doesn't log in
 * @param secret a password, or an OAuth 2 token
 */
record Login(String user, String secret, boolean isToken) {
    /** Doesn't show the secret. */
    @Override
    public String toString() {
        return "login";
    }
}
