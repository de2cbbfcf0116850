package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.localstack.postgres.PgBouncerServer;
import java.util.Optional;

/**
 * The sink's password is rotated behind a pooler, which refuses the old one with its own error message. The new
 * password is written to the file that the workers read, and the sink must find it there without a restart.
 */
public record RotatePassword() implements Fault {
    private static final String REFUSED = "08P01";

    @Override
    public String kind() {
        return "password rotated behind a pooler";
    }

    @Override
    public String description() {
        return kind();
    }

    @Override
    public Optional<String> reasonToSkip() {
        return PgBouncerServer.isAvailable()
                ? Optional.empty()
                : Optional.of("PgBouncer is not installed, and could not be installed with Debian's tools");
    }

    @Override
    public boolean strike(ShopRun run) {
        int direct = run.faultPoints().databaseProxy().serverPort();
        try (PgBouncerServer pooler = run.faultPoints().sinkLogin().startPooler()) {
            run.faultPoints().databaseProxy().leadTo(pooler.port());
            boolean met = run.faultPoints().databaseProxy().awaitRequest(PATIENCE);
            run.faultPoints().sinkLogin().rotate();
            run.faultPoints().sinkLogin().admitTo(pooler);
            met &= run.faultPoints().databaseProxy().awaitRefusal(REFUSED, PATIENCE);
            run.faultPoints().sinkLogin().publish();
            return run.faultPoints().databaseProxy().awaitRequest(PATIENCE) && met;
        } finally {
            run.faultPoints().sinkLogin().publish();
            run.faultPoints().databaseProxy().leadTo(direct);
        }
    }
}
