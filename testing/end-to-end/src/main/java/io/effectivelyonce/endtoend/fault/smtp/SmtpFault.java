package io.effectivelyonce.endtoend.fault.smtp;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.localstack.mail.Mailpit;
import java.util.Optional;

/** A fault that needs the SMTP sink, which takes part in a run only if the machine can get Mailpit. */
interface SmtpFault extends Fault {
    @Override
    default Optional<String> reasonToSkip() {
        return Mailpit.isAvailable() ? Optional.empty() : Optional.of(Mailpit.MISSING);
    }
}
