package io.effectivelyonce.jdbc.guarantees;

import io.effectivelyonce.jdbc.guarantees.claims.AbstractClaimsBeginIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractClaimsIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractCliTaskIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractLostRowsIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractOffsetsIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractOwnClaimsIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractRecreatedTopicIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractRetentionIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractSinkTablesIT;
import io.effectivelyonce.jdbc.guarantees.claims.AbstractTableFilesIT;
import io.effectivelyonce.jdbc.guarantees.connections.AbstractLoginPluginsIT;
import io.effectivelyonce.jdbc.guarantees.connections.AbstractSessionIT;
import io.effectivelyonce.jdbc.guarantees.crashes.AbstractOutageIT;
import io.effectivelyonce.jdbc.guarantees.crashes.AbstractRandomEventsIT;
import io.effectivelyonce.jdbc.guarantees.crashes.AbstractRandomRowsIT;
import io.effectivelyonce.jdbc.guarantees.errors.AbstractExpectedRowsIT;
import io.effectivelyonce.jdbc.guarantees.errors.AbstractExtremeValuesIT;
import io.effectivelyonce.jdbc.guarantees.errors.AbstractKeyOrderIT;
import io.effectivelyonce.jdbc.guarantees.errors.AbstractPoisonIT;
import io.effectivelyonce.jdbc.guarantees.errors.AbstractUnlistedErrorsIT;
import io.effectivelyonce.jdbc.guarantees.statements.AbstractChildIdsIT;
import io.effectivelyonce.jdbc.guarantees.statements.AbstractFallbacksIT;
import io.effectivelyonce.jdbc.guarantees.statements.AbstractGeneratedIdsIT;
import io.effectivelyonce.jdbc.guarantees.statements.AbstractLockOrderIT;
import io.effectivelyonce.jdbc.guarantees.statements.AbstractOneByOneIT;
import io.effectivelyonce.jdbc.guarantees.statements.AbstractValidationIT;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.tables.AbstractMigrationsIT;
import io.effectivelyonce.jdbc.guarantees.tables.AbstractTableModeIT;
import io.effectivelyonce.jdbc.guarantees.tables.AbstractVersionGuardIT;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The guarantees, which hold on every server. A subclass names the server. */
abstract class AbstractGuaranteesIT {
    abstract ServerUnderTest server();

    @Nested
    class Session extends AbstractSessionIT {
        Session() {
            super(server());
        }
    }

    @Nested
    @Tag("smoke")
    class Claims extends AbstractClaimsIT {
        Claims() {
            super(server());
        }
    }

    @Nested
    class CliTask extends AbstractCliTaskIT {
        CliTask() {
            super(server());
        }
    }

    @Nested
    class ClaimsBegin extends AbstractClaimsBeginIT {
        ClaimsBegin() {
            super(server());
        }
    }

    @Nested
    class Offsets extends AbstractOffsetsIT {
        Offsets() {
            super(server());
        }
    }

    @Nested
    class LostRows extends AbstractLostRowsIT {
        LostRows() {
            super(server());
        }
    }

    @Nested
    class RecreatedTopic extends AbstractRecreatedTopicIT {
        RecreatedTopic() {
            super(server());
        }
    }

    @Nested
    class SinkTables extends AbstractSinkTablesIT {
        SinkTables() {
            super(server());
        }
    }

    @Nested
    class TableFiles extends AbstractTableFilesIT {
        TableFiles() {
            super(server());
        }
    }

    @Nested
    class KeyOrder extends AbstractKeyOrderIT {
        KeyOrder() {
            super(server());
        }
    }

    @Nested
    class LockOrder extends AbstractLockOrderIT {
        LockOrder() {
            super(server());
        }
    }

    @Nested
    class Poison extends AbstractPoisonIT {
        Poison() {
            super(server());
        }
    }

    @Nested
    class Extremes extends AbstractExtremeValuesIT {
        Extremes() {
            super(server());
        }
    }

    @Nested
    class Validation extends AbstractValidationIT {
        Validation() {
            super(server());
        }
    }

    @Nested
    class FollowUpIds extends AbstractChildIdsIT {
        FollowUpIds() {
            super(server());
        }
    }

    @Nested
    class ExpectedRows extends AbstractExpectedRowsIT {
        ExpectedRows() {
            super(server());
        }
    }

    @Nested
    class Fallbacks extends AbstractFallbacksIT {
        Fallbacks() {
            super(server());
        }
    }

    @Nested
    class Outage extends AbstractOutageIT {
        Outage() {
            super(server());
        }
    }

    @Nested
    class RandomEvents extends AbstractRandomEventsIT {
        RandomEvents() {
            super(server());
        }
    }

    @Nested
    class Retention extends AbstractRetentionIT {
        Retention() {
            super(server(), "plain");
        }
    }

    @Nested
    class TableMode extends AbstractTableModeIT {
        TableMode() {
            super(server());
        }
    }

    @Nested
    class VersionGuard extends AbstractVersionGuardIT {
        VersionGuard() {
            super(server());
        }
    }

    @Nested
    class OneByOne extends AbstractOneByOneIT {
        OneByOne() {
            super(server());
        }
    }

    @Nested
    class GeneratedIds extends AbstractGeneratedIdsIT {
        GeneratedIds() {
            super(server());
        }
    }

    @Nested
    class Migrations extends AbstractMigrationsIT {
        Migrations() {
            super(server());
        }
    }

    @Nested
    class RandomRows extends AbstractRandomRowsIT {
        RandomRows() {
            super(server());
        }
    }

    @Nested
    class UnlistedErrors extends AbstractUnlistedErrorsIT {
        UnlistedErrors() {
            super(server());
        }
    }

    @Nested
    class LoginPlugins extends AbstractLoginPluginsIT {
        LoginPlugins() {
            super(server());
        }
    }

    @Nested
    class OwnClaims extends AbstractOwnClaimsIT {
        OwnClaims() {
            super(server());
        }
    }
}
