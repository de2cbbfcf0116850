package io.effectivelyonce.endtoend.fault.smtp;

import io.effectivelyonce.endtoend.fault.Outage;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/** The SMTP server is killed with SIGKILL and started again. */
public record KillSmtpServer(Duration length) implements Outage, SmtpFault {
    @Override
    public String kind() {
        return "SMTP server killed";
    }

    @Override
    public boolean begin(ShopRun run) {
        run.faultPoints().smtp().mailpit().kill();
        return true;
    }

    @Override
    public void end(ShopRun run) {
        run.faultPoints().smtp().mailpit().start();
    }
}
