package io.effectivelyonce.http.config;

import static io.effectivelyonce.http.auth.CredentialOptions.WEBHOOK_PREFIX;
import static io.effectivelyonce.http.auth.CredentialOptions.WEBHOOK_SECRETS;
import static io.effectivelyonce.http.config.IdempotencyOptions.BODY_FIELD;
import static io.effectivelyonce.http.config.IdempotencyOptions.FORMAT;
import static io.effectivelyonce.http.config.IdempotencyOptions.HEADER;
import static io.effectivelyonce.http.config.IdempotencyOptions.PREFIX;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.DeliveryTraits;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.http.auth.CredentialsConfig;
import io.effectivelyonce.sink.traits.EditRule;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Interprets an HTTP sink configuration for code that is shared by all sinks. */
final class HttpTraits extends DeliveryTraits {
    HttpTraits(OptionValues values) {
        super(values);
    }

    @Override
    public String meaning(String option) {
        return option.equals(HEADER) ? text(option).toLowerCase(Locale.ROOT) : super.meaning(option);
    }

    /** The ID of a signed webhook serves as an idempotency key. */
    @Override
    public boolean sendsKeys() {
        return namesKey() || signs();
    }

    @Override
    public List<String> optionsThatAddKey(SinkTraits edited) {
        List<String> options = Stream.of(HEADER, BODY_FIELD, WEBHOOK_SECRETS, CredentialOptions.FILE)
                .filter(option -> !meaning(option).equals(edited.meaning(option)))
                .toList();
        return !options.isEmpty() && !reliesOnKeys() && ((HttpTraits) edited).reliesOnKeys() ? options : List.of();
    }

    /** Endpoints of webhooks are only advised to recognise a repeated ID, so the user's choice comes first. */
    boolean reliesOnKeys() {
        return namesKey() || (!values.isSet(DeliveryOptions.ON_UNKNOWN) && signsWithinWindow());
    }

    boolean namesKey() {
        return values.isSet(HEADER) || values.isSet(BODY_FIELD);
    }

    /** Whether the user has said for how long the endpoint remembers the ID of a signed webhook. */
    boolean signsWithinWindow() {
        return values.isSet(DeliveryOptions.KEY_WINDOW) && signs();
    }

    private boolean signs() {
        return CredentialsConfig.signs(values);
    }

    /** The headers in delivery.response.fields belong to the response. */
    @Override
    protected boolean selectsHeader(String option) {
        return !option.equals("delivery.response.fields") && super.selectsHeader(option);
    }

    @Override
    public boolean needsEveryEvent() {
        return !values.is(RequestOptions.METHOD, "PUT", "DELETE");
    }

    @Override
    protected List<String> storedOptions() {
        List<String> options = new ArrayList<>(super.storedOptions());
        // These are stored even if they are empty, because their removal is a harmful edit too.
        options.addAll(List.of(HEADER, BODY_FIELD));
        boolean maySign = values.isSet(WEBHOOK_SECRETS) || values.isSet(CredentialOptions.FILE);
        if (namesKey() || maySign) {
            options.add(PREFIX);
        }
        if (values.isSet(HEADER)) {
            options.add(FORMAT);
        }
        if (maySign) {
            options.add(WEBHOOK_PREFIX);
        }
        return options;
    }

    @Override
    public List<EditRule> editRules(SinkTraits edited, boolean keepsTargets) {
        HttpTraits later = (HttpTraits) edited;
        Harm harm = Harm.OTHER_IDEMPOTENCY_KEYS;
        List<EditRule> rules = new ArrayList<>(super.editRules(later, keepsTargets));
        rules.add(new EditRule(harm, this::sendsKeys, PREFIX));
        rules.add(new EditRule(harm, () -> values.isSet(HEADER), HEADER, FORMAT));
        rules.add(new EditRule(harm, () -> values.isSet(BODY_FIELD), BODY_FIELD));
        // A new secret is harmless, but without any the requests lose the ID that comes with their signature.
        rules.add(new EditRule(harm, () -> !later.signs() && signs(), WEBHOOK_SECRETS, CredentialOptions.FILE));
        rules.add(new EditRule(harm, this::signs, WEBHOOK_PREFIX));
        return rules;
    }
}
