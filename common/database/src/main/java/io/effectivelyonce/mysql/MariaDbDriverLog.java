package io.effectivelyonce.mysql;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns off the log of MariaDB's driver, which repeats each error of the server as a warning, with the values that it quotes. The driver's
 * own switch is a system property, which would affect the whole worker; this affects only the plugin's copy of the driver.
 */
final class MariaDbDriverLog {
    private static final Logger LOG = LoggerFactory.getLogger(MariaDbDriverLog.class);
    private static final String LOGGERS = "org.mariadb.jdbc.util.log.Loggers";

    private static boolean tried;

    private MariaDbDriverLog() {}

    /** To be called before the driver's first use, because its classes keep their loggers. */
    static synchronized void turnOff() {
        if (tried) {
            return;
        }
        tried = true;
        try {
            Constructor<?> silent = Class.forName(LOGGERS + "$NoLoggerFactory").getDeclaredConstructor();
            Field factory = Class.forName(LOGGERS).getDeclaredField("LOGGER_FACTORY");
            silent.setAccessible(true);
            factory.setAccessible(true);
            factory.set(null, silent.newInstance());
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn(
                    "This version of MariaDB's driver may log values of records. Set the logger org.mariadb.jdbc to ERROR.");
        }
    }
}
