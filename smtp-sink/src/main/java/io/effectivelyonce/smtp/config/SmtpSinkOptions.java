package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.delivery.template.LocalizedOption;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.httpcommon.TlsOptions;
import io.effectivelyonce.sink.collision.OffsetUse;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/** All options with their defaults, validators and documentation. */
public final class SmtpSinkOptions extends SinkOptions {
    public static final SmtpSinkOptions INSTANCE = new SmtpSinkOptions();

    private static final String JAVA_MAIL = "use smtp.host, smtp.port, smtp.security, smtp.user and smtp.password";

    private SmtpSinkOptions() {
        super(SmtpSinkOptions::define, Risk.MISDIRECTED_DELETES, Risk.LITERAL_PLACEHOLDERS);
    }

    private static void define(ConfigDef options) {
        ServerOptions.define(new OptionGroup(options, "SMTP server"));
        MailOptions.define(new OptionGroup(options, "Emails"));
        OutcomeOptions.defineTable(new OptionGroup(options, "Delivery table"));
        OutcomeOptions.defineIds(new OptionGroup(options, "Event IDs"));
        OutcomeOptions.defineRetries(new OptionGroup(options, "Retries"));
        OAuthOptions.define(new OptionGroup(options, "OAuth 2"));
        TlsOptions.addTo(new OptionGroup(options, "TLS"), ServerOptions.TLS);
        StoredOptions.define(new OptionGroup(options, "Accepting a change"), EventIdOptions.FROM, EventIdOptions.TYPE);
    }

    @Override
    public ConfigDef definitions(Map<String, String> props) {
        ConfigDef options = super.definitions(props);
        LocalizedOption.define(options, props, MailOptions.SUBJECT);
        SmtpSinkConfig.BODIES.forEach(option -> LocalizedOption.define(options, props, option));
        AttachmentOptions.listed(props).forEach(attachment -> attachment.define(options));
        return options;
    }

    @Override
    public ForeignOptions foreign() {
        return new ForeignOptions(keys())
                .ignored(DeliveryOptions.MAX_ATTEMPTS + " limits the attempts of a record", "max.retries")
                .refused("mail.body", "use " + Markup.TEXT.option() + " or " + Markup.HTML.option())
                .refused("mail.smtp.from", "use " + MailOptions.BOUNCE)
                .refused("mail.smtp.localhost", "use " + ServerOptions.EHLO_NAME)
                .refused("mail.smtp.*", JAVA_MAIL)
                .refused("spring.mail.*", JAVA_MAIL)
                .refused("dedupe.consumer", "use " + DeliveryOptions.CONSUMER);
    }

    /** {@link AttachmentOptions} reports these keys better than a guess at their spelling would. */
    @Override
    protected boolean reads(String key) {
        return key.matches("mail\\.attachments\\.[^.]+\\.(content|name|type|inline)");
    }

    @Override
    protected SinkTraits traits(OptionValues values) {
        return new SmtpTraits(values);
    }

    /** Each server check is skipped only if one of its own options is rejected. */
    @Override
    protected boolean isIndependentSinkOption(String key) {
        return !key.equals(ServerCheck.ENABLED);
    }

    @Override
    protected void checkSinkOptions(OptionValues values, OptionRules rules) {
        ConfigValidator.check(values, rules);
        for (String option : MailOptions.withPlaceholders(values)) {
            ForeignPlaceholders.TEXT.check(option, values.text(option), rules);
        }
        for (String option : MustacheTemplate.keys(values)) {
            ForeignPlaceholders.MUSTACHE.check(option, values.text(option), rules);
        }
    }

    @Override
    protected List<OffsetUse> offsetUses(OptionValues values) {
        return OffsetUse.asEventIds(values, "").stream().toList();
    }

    @Override
    protected List<String> sinkWarnings(OptionValues values) {
        List<String> warnings = new ArrayList<>();
        EventIdOptions.placeholderWarning(values, DeliveryOptions.CONSUMER).ifPresent(warnings::add);
        if (Risk.LITERAL_PLACEHOLDERS.isAcceptedIn(values.configured())) {
            return warnings;
        }
        for (String option : MailOptions.withPlaceholders(values)) {
            ForeignPlaceholders.TEXT
                    .warningForSecret(option, values.text(option))
                    .ifPresent(warnings::add);
        }
        for (String option : MustacheTemplate.keys(values)) {
            ForeignPlaceholders.MUSTACHE.warning(option, values.text(option)).ifPresent(warnings::add);
        }
        return warnings;
    }
}
