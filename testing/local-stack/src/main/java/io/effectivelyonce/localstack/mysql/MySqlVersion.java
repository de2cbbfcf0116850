package io.effectivelyonce.localstack.mysql;

import io.effectivelyonce.localstack.server.CondaPackage;
import java.util.Optional;

/** The servers of the MySQL family that can be started. */
public enum MySqlVersion {
    /** The MariaDB of this Debian or Ubuntu release. */
    MARIADB(Optional.empty()),
    MYSQL_8_4(Optional.of("8.4")),
    MYSQL_9(Optional.of("9.6"));

    private final Optional<String> condaVersion;

    MySqlVersion(Optional<String> condaVersion) {
        this.condaVersion = condaVersion;
    }

    /** Whether the server is installed or can be installed on this machine. */
    public boolean isAvailable() {
        return conda().map(CondaPackage::isAvailable).orElseGet(MySqlPrograms::hasMariaDb);
    }

    /** What to tell the user if the server is not available. */
    public String missing() {
        return condaVersion
                .map(number -> "There is no MySQL " + number + " here: install micromamba and put it on the PATH")
                .orElse(
                        "There is no MariaDB here, and Debian's tools could not download it: install mariadb-server-core");
    }

    Optional<CondaPackage> conda() {
        return condaVersion.map(number -> CondaPackage.named("mysql-server", number));
    }
}
