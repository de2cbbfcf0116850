package io.effectivelyonce.mysql;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.SQLException;
import javax.net.ssl.SNIHostName;

/**
 * Works around host names that Java rejects as TLS server names (SNI), such as {@code mysql_db} in Docker Compose.
 * MariaDB's driver can't connect to such a name with TLS.
 */
final class InvalidSniHostWorkaround {
    private InvalidSniHostWorkaround() {}

    /** Returns the host with its port. The IP address replaces a name that isn't valid in TLS. */
    static String usable(String host, TlsMode tls) throws SQLException {
        String name = host.replaceFirst(":\\d+$", "");
        if (tls == TlsMode.DISABLED || name.startsWith("[") || isValid(name)) {
            return host;
        }
        if (tls == TlsMode.VERIFY_IDENTITY) {
            throw MySqlError.ofSettings("the driver can't check a certificate for the host " + name
                    + ", because TLS allows no underscore and no final dot in a name; use another host name, or set"
                    + " sslMode=VERIFY_CA");
        }
        try {
            InetAddress address = InetAddress.getByName(name);
            String text = address.getHostAddress();
            return (address instanceof Inet6Address ? "[" + text + "]" : text) + host.substring(name.length());
        } catch (UnknownHostException e) {
            throw new SQLException("the host " + name + " is unknown", "08001", MySqlErrorCodes.NO_CONNECTION);
        }
    }

    private static boolean isValid(String name) {
        try {
            return !new SNIHostName(name).getAsciiName().isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
