package io.effectivelyonce.jdbc.integration.connections;

import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.plugin.Credential;
import org.mariadb.jdbc.plugin.CredentialPlugin;
import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;
import org.postgresql.util.PSQLException;

/**
 * Plugins for both drivers that get a password at each login, as those of the clouds do. A property of their own says
 * from where.
 */
public final class ExpiringPasswords {
    public static final String PROPERTY = "tokens.issuer";
    public static final String TYPE = "EXPIRING";
    public static final Map<String, Issuer> ISSUERS = new ConcurrentHashMap<>();

    private ExpiringPasswords() {}

    /** The plugins of both drivers may throw PostgreSQL's kind of SQLException. */
    public interface Issuer {
        String get() throws PSQLException;
    }

    public static final class ForPostgres implements AuthenticationPlugin {
        private final String issuer;

        public ForPostgres(Properties properties) {
            this.issuer = properties.getProperty(PROPERTY);
        }

        @Override
        public char[] getPassword(AuthenticationRequestType type) throws PSQLException {
            return ISSUERS.get(issuer).get().toCharArray();
        }
    }

    public static final class ForMariaDb implements CredentialPlugin {
        private String user;
        private String password;

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public CredentialPlugin initialize(Configuration configuration, String name, HostAddress host)
                throws PSQLException {
            user = name;
            password = ISSUERS.get(configuration.nonMappedOptions().getProperty(PROPERTY))
                    .get();
            return this;
        }

        @Override
        public Credential get() {
            return new Credential(user, password);
        }
    }
}
