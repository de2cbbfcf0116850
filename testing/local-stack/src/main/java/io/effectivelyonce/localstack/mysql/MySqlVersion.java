package io.effectivelyonce.localstack.mysql;

import io.effectivelyonce.localstack.server.CondaPackage;
import java.util.Optional;

/** The servers of the MySQL family that can be started. */
public enum MySqlVersion {
    /** The MariaDB of this Debian or Ubuntu release. */
    MARIADB(""),
    /** The MariaDB of Debian 13 or Ubuntu 26.04, which also runs on their other releases. */
    MARIADB_11_8("11.8"),
    MYSQL_8_0("8.0"),
    MYSQL_8_4("8.4"),
    MYSQL_9("9.6");

    private final String number;

    MySqlVersion(String number) {
        this.number = number;
    }

    /** The beginning of the server's version number; empty if it depends on the machine. */
    public String number() {
        return number;
    }

    public boolean isMariaDb() {
        return this == MARIADB || this == MARIADB_11_8;
    }

    /** Whether the server is installed or can be installed on this machine. */
    public boolean isAvailable() {
        return conda().map(CondaPackage::isAvailable).orElseGet(() -> MySqlPrograms.hasMariaDb(this));
    }

    /** What to tell the user if the server is not available. */
    public String missing() {
        return switch (this) {
            case MARIADB ->
                "There is no MariaDB here, and Debian's tools could not download it: install mariadb-server-core";
            case MARIADB_11_8 ->
                "Debian's tools could not download MariaDB 11.8: use Debian or Ubuntu, and check that their archive is reachable";
            default -> "There is no MySQL " + number + " here: install micromamba and put it on the PATH";
        };
    }

    Optional<CondaPackage> conda() {
        return isMariaDb() ? Optional.empty() : Optional.of(CondaPackage.named("mysql-server", number));
    }
}
