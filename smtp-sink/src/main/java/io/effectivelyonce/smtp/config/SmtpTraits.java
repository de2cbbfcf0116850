package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryTraits;
import java.util.List;

/** What a configuration of the SMTP sink means. */
final class SmtpTraits extends DeliveryTraits {
    SmtpTraits(OptionValues values) {
        super(values);
    }

    @Override
    public boolean definesContent(String option) {
        return option.startsWith(MailOptions.SUBJECT)
                || SmtpSinkConfig.BODIES.stream().anyMatch(option::startsWith);
    }

    @Override
    public boolean needsEveryEvent() {
        return true;
    }

    @Override
    public List<?> destinations() {
        return List.of(List.of(text(ServerOptions.HOST), text(MailOptions.TO)));
    }
}
