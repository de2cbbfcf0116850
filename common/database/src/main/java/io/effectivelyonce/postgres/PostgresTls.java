package io.effectivelyonce.postgres;

import io.effectivelyonce.database.DefaultTls;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.PGProperty;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/** Applies {@link DefaultTls} to PostgreSQL's driver. The argument {@code all} includes the URL's properties. */
final class PostgresTls {
    private static final String CANNOT_CONNECT = "08001";
    private static final String REJECTED = "08004";
    private static final String FIX =
            "; a server on another machine needs a certificate for its name that the JVM trusts. Otherwise add to the"
                    + " URL sslrootcert=FILE for a private certificate authority, sslmode=verify-ca&sslrootcert=FILE"
                    + " if the certificate has another name, sslmode=require for TLS without verification, or"
                    + " sslmode=disable for no TLS";

    /** Matches the driver's errors for an untrusted certificate, a name mismatch and a missing CA file. */
    private static final Pattern UNVERIFIED = Pattern.compile("SSL.*PKIX path|HostnameVerifier|SSL root certificate");

    private PostgresTls() {}

    static boolean verifiesByDefault(Properties all) {
        return !hasAny(all, PGProperty.SSL_MODE, PGProperty.SSL, PGProperty.SSL_FACTORY)
                && DefaultTls.crossesNetwork(
                        List.of(all.getProperty(PGProperty.PG_HOST.getName(), "")
                                .split(",")),
                        all.stringPropertyNames());
    }

    /** The driver's own factory reads the user's files, but would never ask the JVM's trust store. */
    static void verify(Properties all, Properties forDriver) {
        PGProperty.SSL_MODE.set(forDriver, "verify-full");
        if (!hasAny(all, PGProperty.SSL_ROOT_CERT, PGProperty.SSL_CERT, PGProperty.SSL_KEY)) {
            PGProperty.SSL_FACTORY.set(forDriver, DefaultJavaSSLFactory.class.getName());
        }
    }

    /**
     * Adds the fix if the server offers no TLS or can't be verified, which only the driver's text shows. Other errors
     * mention SSL too, such as a rejection by {@code pg_hba.conf} or a connection lost during the handshake.
     */
    static SQLException explained(SQLException error) {
        String message = String.valueOf(error.getMessage());
        boolean isOfServer =
                PostgresErrorFields.message(PostgresErrorFields.deepest(error)).isPresent();
        boolean offersNoTls = REJECTED.equals(PostgresErrorFields.of(error).state()) && message.contains("SSL");
        if (isOfServer || !(offersNoTls || UNVERIFIED.matcher(message).find())) {
            return error;
        }
        return new SQLException(message.replaceFirst("\\.$", "") + FIX, CANNOT_CONNECT);
    }

    private static boolean hasAny(Properties all, PGProperty... properties) {
        return Stream.of(properties).anyMatch(property -> property.isPresent(all));
    }
}
