package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryTraits;

/** Interprets an SMTP sink configuration for code that is shared by all sinks. */
final class SmtpTraits extends DeliveryTraits {
    SmtpTraits(OptionValues values) {
        super(values);
    }

    @Override
    public boolean needsEveryEvent() {
        return true;
    }
}
