package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseMeaning;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.delivery.template.FormatOptions;
import io.effectivelyonce.delivery.template.LocalizedOption;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.delivery.template.TemplateEncoding;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.HttpSettingsValidator;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.smtp.template.AddressTemplate;
import io.effectivelyonce.smtp.template.HeaderTemplate;
import java.util.List;
import java.util.regex.Pattern;

/** Validates the dependencies between the sink's options, without contacting the SMTP server or the database. */
final class ConfigValidator {
    private static final Pattern HOST = Pattern.compile("[\\w.-]+|[0-9A-Fa-f.]*:[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");

    private static final Pattern EHLO_NAME = Pattern.compile("[\\w.-]{1,255}|\\[(IPv6:)?[0-9A-Fa-f:.]{2,45}]");

    private ConfigValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        checkServer(values, rules);
        checkLogin(values, rules);
        checkMail(values, rules);
        AttachmentOptions.checkAll(values, rules);
        DeliveryOptions.check(values, rules);
        if (!values.isSet(DeliveryOptions.ON_UNKNOWN)) {
            rules.refuse(
                    DeliveryOptions.ON_UNKNOWN,
                    "is required, because after a crash it can be unknown whether the server has accepted an"
                            + " email. Set skip if a duplicate email is worse than a missing one, resend if a missing"
                            + " email is worse, or fail to fail the task until you decide");
        }
        if (rules.areValid(DeliveryOptions.RULES)
                && ResponseRules.parse(values.text(DeliveryOptions.RULES)).stream()
                        .map(ResponseRules.Rule::meaning)
                        .anyMatch(
                                meaning -> meaning == ResponseMeaning.SUCCESS || meaning == ResponseMeaning.UNKNOWN)) {
            rules.refuse(
                    DeliveryOptions.RULES,
                    "can't have success or unknown, because a rejected email was not sent; use reject,"
                            + " retry, delay or wait");
        }
    }

    private static void checkServer(OptionValues values, OptionRules rules) {
        if (!HOST.matcher(values.text(ServerOptions.HOST)).matches()) {
            rules.refuse(
                    ServerOptions.HOST,
                    "must be only a host, such as smtp.example.com; set the port in " + ServerOptions.PORT);
        }
        if (values.isSet(ServerOptions.EHLO_NAME)
                && !EHLO_NAME.matcher(values.text(ServerOptions.EHLO_NAME)).matches()) {
            rules.refuse(ServerOptions.EHLO_NAME, "must be a host name, such as connect.example.com");
        }
        if (values.is(ServerOptions.SECURITY, "none") && !values.isSet(OAuthOptions.TOKEN_URL)) {
            ServerOptions.TLS
                    .values()
                    .forEach(option -> rules.ifSet(option).hasNoEffectWithout(ServerOptions.SECURITY, "starttls"));
        } else {
            HttpSettingsValidator.checkTls(new HttpSettings(ServerOptions.TLS, values.configured()), rules);
        }
    }

    private static void checkLogin(OptionValues values, OptionRules rules) {
        OAuthOptions.check(values, rules);
        rules.ifSet(ServerOptions.PASSWORD).excludes(OAuthOptions.TOKEN_URL);
        rules.ifSet(ServerOptions.PASSWORD).requires(ServerOptions.USER);
        rules.ifSet(OAuthOptions.TOKEN_URL).requires(ServerOptions.USER, "set it to the mailbox that sends");
        rules.requireTogether(OAuthOptions.TOKEN_URL, OAuthOptions.CLIENT_ID);
        rules.requireTogether(OAuthOptions.TOKEN_URL, OAuthOptions.CLIENT_SECRET);
        if (!values.isSet(OAuthOptions.TOKEN_URL)) {
            rules.ifSet(ServerOptions.USER)
                    .requires(ServerOptions.PASSWORD, "set it, or set " + OAuthOptions.TOKEN_URL);
        }
    }

    private static void checkMail(OptionValues values, OptionRules rules) {
        TemplateEncoding.check(MailOptions.withPlaceholders(values), values, rules);
        TemplateEncoding.check(MustacheTemplate.keys(values), values, rules);
        for (String option : MailOptions.withPlaceholders(values)) {
            if (values.text(option).contains("{{")) {
                rules.refuse(option, "has a tag with {{, which only the body's templates fill; write it as in ${name}");
            }
        }
        MailOptions.ADDRESSES.forEach(option -> rules.parse(option, AddressTemplate::parse));
        if (rules.areValid(MailOptions.FROM)
                && AddressTemplate.parse(values.text(MailOptions.FROM)).size() != 1) {
            rules.refuse(MailOptions.FROM, "must be one address");
        }
        if (rules.areValid(MailOptions.BOUNCE)
                && AddressTemplate.parse(values.text(MailOptions.BOUNCE)).size() > 1) {
            rules.refuse(MailOptions.BOUNCE, "must be one address");
        }
        FormatOptions.check(values, rules);
        LocalizedOption.check(values, rules, MailOptions.SUBJECT, RecordTemplate::parse);
        rules.parse(
                MailOptions.HEADERS,
                headers -> HeaderTemplate.parse(headers, values.text(MailOptions.HEADER_SEPARATOR)));
        for (Markup markup : List.of(Markup.TEXT, Markup.HTML)) {
            MustacheTemplate.check(markup, values, rules);
        }
        if (SmtpSinkConfig.BODIES.stream().noneMatch(values::isSet)) {
            rules.refuse(
                    Markup.TEXT.option(),
                    "or " + Markup.HTML.option() + " is required for the email's body, as in Hello {{name}}");
        }
    }
}
