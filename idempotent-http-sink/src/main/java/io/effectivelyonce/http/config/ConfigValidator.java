package io.effectivelyonce.http.config;

import static io.effectivelyonce.delivery.config.DeliveryOptions.ON_UNKNOWN;
import static io.effectivelyonce.delivery.config.DeliveryOptions.TABLE;
import static io.effectivelyonce.http.auth.CredentialOptions.API_KEY_NAME;
import static io.effectivelyonce.http.config.IdempotencyOptions.BODY_FIELD;
import static io.effectivelyonce.http.config.RequestOptions.BODY;
import static io.effectivelyonce.http.config.RequestOptions.BODY_FORMAT;
import static io.effectivelyonce.http.config.TableOptions.RECONCILE_TEXT;
import static io.effectivelyonce.http.config.TableOptions.RECONCILE_URL;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.delivery.template.TemplateEncoding;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.http.auth.CredentialsValidator;
import io.effectivelyonce.http.config.RequestConfig.BodyFormat;
import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.httpcommon.HeaderSyntax;
import io.effectivelyonce.httpcommon.HttpSettingsValidator;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.List;
import java.util.Locale;

/** Validates the dependencies between the sink's options, without contacting the endpoint or the database. */
final class ConfigValidator {
    private ConfigValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        TemplateEncoding.check(TemplateOptions.withPlaceholders(values), values, rules);
        rules.parse(RequestOptions.URL, UrlTemplate::parse);
        checkBody(values, rules);
        TemplateOptions.check(values, rules);
        CredentialsValidator.check(values, rules);
        checkHeaders(values, rules);
        checkIdempotencyKey(values, rules);
        checkSuccessStatuses(values, rules);
        checkDeliveryTable(values, rules);
        checkReconciliation(values, rules);
        RepeatValidator.check(values, rules);

        OtherSinkKeys.check(values, rules);
        if (rules.areValid(RequestOptions.URL)) {
            List<String> urls = List.of(values.text(RequestOptions.URL), values.text(OAuthOptions.TOKEN_URL));
            HttpSettingsValidator.check(ClientOptions.settings(values.configured()), rules, RequestOptions.URL, urls);
        }
        DeleteRequestValidator.check(values, rules);
    }

    private static void checkBody(OptionValues values, OptionRules rules) {
        if (!values.isSet(BODY)) {
            return;
        }
        if (rules.areValid(BODY_FORMAT)) {
            rules.parse(BODY, body -> BodyTemplates.parse(values.getChoice(BODY_FORMAT, BodyFormat.class), body));
        }
        for (String option : List.of(RequestOptions.PREFIX, RequestOptions.SUFFIX)) {
            if (values.isSet(option)) {
                rules.refuse(option, "applies only if the body is the record's value; add the text to " + BODY);
            }
        }
    }

    private static void checkHeaders(OptionValues values, OptionRules rules) {
        HeaderTemplates headers = HeaderTemplates.of(values.configured());
        rules.report(headers.problems());
        if (headers.has("Authorization") && !values.is(CredentialOptions.TYPE, "NONE")) {
            rules.refuse(
                    CredentialOptions.TYPE,
                    "sets the header Authorization, which is already in the headers; remove one of the two");
        }
        if (values.is(CredentialOptions.TYPE, "API_KEY") && headers.has(values.text(API_KEY_NAME))) {
            rules.refuse(API_KEY_NAME, "is already in the headers, with another value; remove it there");
        }
        if (headers.has(values.text(IdempotencyOptions.HEADER))) {
            rules.refuse(IdempotencyOptions.HEADER, "is already in the headers, with another value; remove it there");
        }
    }

    private static void checkIdempotencyKey(OptionValues values, OptionRules rules) {
        if (values.isSet(IdempotencyOptions.HEADER) && !HeaderSyntax.isName(values.text(IdempotencyOptions.HEADER))) {
            rules.refuse(IdempotencyOptions.HEADER, "is not a valid header name");
        }
        if (values.isSet(BODY_FIELD) && values.is(BODY_FORMAT, "string")) {
            rules.refuse(BODY_FIELD, "needs a body with fields; set " + BODY_FORMAT + "=json or form");
        }
        if (values.isSet(IdempotencyOptions.PREFIX)
                && rules.areValid(CredentialOptions.FILE)
                && !new HttpTraits(values).sendsKeys()) {
            rules.refuse(
                    IdempotencyOptions.PREFIX,
                    "has no effect without a key; set " + IdempotencyOptions.HEADER
                            + " to the header that the endpoint documents");
        }
    }

    /** An empty list of statuses is valid only if the response rules define what a success is. */
    private static void checkSuccessStatuses(OptionValues values, OptionRules rules) {
        boolean none = values.text(RetryOptions.SUCCESS).replace(",", "").isBlank();
        if (none && !values.text(DeliveryOptions.RULES).toLowerCase(Locale.ROOT).contains("success:")) {
            rules.refuse(
                    RetryOptions.SUCCESS,
                    "is empty, so no request could ever succeed; remove it to use the default, or set "
                            + DeliveryOptions.RULES + "=success:200");
        }
    }

    private static void checkDeliveryTable(OptionValues values, OptionRules rules) {
        DeliveryOptions.check(values, rules);
        if (!values.isSet(TABLE) && !values.is(ON_UNKNOWN, "", "resend")) {
            rules.refuse(
                    ON_UNKNOWN,
                    "can only be " + values.text(ON_UNKNOWN) + " with a " + TABLE
                            + ": without one, it is unknown after a crash which requests were sent");
        }
    }

    private static void checkReconciliation(OptionValues values, OptionRules rules) {
        rules.ifEquals(ON_UNKNOWN, "reconcile").requires(RECONCILE_URL);
        rules.parse(RECONCILE_TEXT, RecordTemplate::parse);
        if (values.isSet(RECONCILE_URL)) {
            rules.parse(RECONCILE_URL, UrlTemplate::parse);
            if (!values.is(ON_UNKNOWN, "reconcile")) {
                rules.refuse(ON_UNKNOWN, "must be reconcile for " + RECONCILE_URL + " to have an effect");
            }
            checkSearch(values, rules);
        }
    }

    /** An address that doesn't name the request in its path may respond with status 200 whatever it finds. */
    private static void checkSearch(OptionValues values, OptionRules rules) {
        boolean saysWhatCounts = values.isSet(RECONCILE_TEXT) || values.isSet(TableOptions.RECONCILE_STATUSES);
        if (saysWhatCounts || !rules.areValid(RECONCILE_URL, EventIdOptions.FROM, EventIdOptions.TYPE)) {
            return;
        }
        UrlTemplate url = UrlTemplate.parse(values.text(RECONCILE_URL));
        boolean isSearch = url.path().isLiteral()
                || (!url.query().isLiteral() && !EventIdUses.occurIn(url.path(), EventIdOptions.extractor(values)));
        if (isSearch) {
            rules.report(
                    TableOptions.RECONCILE_STATUSES,
                    RECONCILE_URL
                            + " looks like a search, which responds with status 200 even if it finds nothing, so a"
                            + " lost request would count as sent. Set " + RECONCILE_TEXT
                            + " to a string that only a response with the request contains. If the address responds"
                            + " with 404 to a request that it doesn't know, set " + TableOptions.RECONCILE_STATUSES
                            + "=200-299 instead");
        }
    }
}
