package io.effectivelyonce.endtoend.fault.smtp;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.localstack.mail.SmtpProxy;

/** The SMTP server accepts some e-mails, and their connections end before its replies arrive. */
public record LoseSmtpReplies(int mails) implements SmtpFault {
    @Override
    public String kind() {
        return "reply to an e-mail lost";
    }

    @Override
    public String description() {
        return kind() + ": " + mails + " times";
    }

    @Override
    public boolean strike(ShopRun run) {
        SmtpProxy proxy = run.faultPoints().smtp().proxy();
        proxy.loseReplies(mails);
        try {
            return new Limit(PATIENCE).reaches(() -> proxy.repliesToLose() == 0);
        } finally {
            proxy.loseReplies(0);
        }
    }
}
