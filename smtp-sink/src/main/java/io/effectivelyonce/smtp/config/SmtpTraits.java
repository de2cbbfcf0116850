package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryTraits;

/** What a configuration of the SMTP sink means. */
final class SmtpTraits extends DeliveryTraits {
    SmtpTraits(OptionValues values) {
        super(values);
    }

    @Override
    public boolean needsEveryEvent() {
        return true;
    }
}
