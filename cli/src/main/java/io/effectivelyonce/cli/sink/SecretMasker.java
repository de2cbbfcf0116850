package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.sink.inspect.Effect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Replaces the values of config providers in a sink's output with the references to them. If such a value can't be
 * located exactly in a URL, body or statement, the configured option is shown instead of that text.
 *
 * <p>A <em>reference</em> is a string such as {@code ${env:TOKEN}} in an option, and a <em>secret</em> is its value,
 * which is also found in escaped forms. A <em>part</em> is one string in the output, such as a URL. With
 * {@code http.url=https://host/${env:TOKEN}}, the URL {@code https://host/abc} is shown as
 * {@code https://host/${env:TOKEN}}.
 */
public final class SecretMasker {
    /** These options hold a request's URL, under our name and under the names that other HTTP sinks use. */
    private static final Pattern URL_OPTIONS = Pattern.compile("http\\.(api\\.)?url|connect\\.http\\.endpoint");

    private static final Pattern BODY_OPTIONS =
            Pattern.compile("request\\.body|template\\..*|batch\\.(pre|suf)fix|connect\\.http\\.request\\.content");

    /**
     * The values of these options, which are for Connect and for clients, never appear in a statement, document or
     * request.
     */
    private static final Pattern CLIENT_OPTIONS =
            Pattern.compile("(^|^delivery\\.)connection\\.|converter\\.|\\.override\\.|^topics|^errors\\.|^tasks\\.");

    private static final Set<ConfigDef.Type> NUMBERS_AND_BOOLEANS =
            Set.of(ConfigDef.Type.INT, ConfigDef.Type.LONG, ConfigDef.Type.DOUBLE, ConfigDef.Type.BOOLEAN);

    private final Map<String, String> config;
    /** Sorted with the longest first. A secret appears once for each reference to it. */
    private final List<ResolvedSecret> secrets = new ArrayList<>();

    public SecretMasker(Map<String, String> config, ConfigDef definitions, WorkerConfig worker) {
        this.config = config;
        config.forEach((option, text) -> {
            ConfigDef.ConfigKey definition = definitions.configKeys().get(option);
            boolean mayBeText = definition == null || !NUMBERS_AND_BOOLEANS.contains(definition.type);
            if (!CLIENT_OPTIONS.matcher(option).find() && mayBeText) {
                WorkerConfig.referencesIn(text)
                        .forEach(reference -> ResolvedSecret.of(option, reference, worker.resolve(option, reference))
                                .ifPresent(secrets::add));
            }
        });
        secrets.sort(Comparator.comparingInt(ResolvedSecret::length).reversed());
    }

    /** Masks every secret, because an error message may quote any option. */
    public String mask(String message) {
        return replaced(message, secrets);
    }

    public String maskBody(String body) {
        return maskPart(body, BODY_OPTIONS.asMatchPredicate());
    }

    /** Masks each part of the description of what a record would do in the target. */
    Effect mask(Effect effect) {
        Map<String, String> values = new LinkedHashMap<>(effect.values());
        Predicate<String> noOptions = option -> false;
        values.replaceAll((name, value) -> {
            if (value == null) {
                return null;
            }
            return name.equals("URL") ? maskUrl(value) : maskPart(value, noOptions);
        });
        // The action of a statement is a prefix and its NAME, and its SQL is in the option statements.NAME.sql.
        String sqlOption =
                effect.action().replaceFirst("^(" + Effect.STATEMENT + "|" + Effect.FALLBACK + ")", "statements.")
                        + ".sql";
        return new Effect(
                maskPart(effect.action(), noOptions),
                maskPart(effect.sql(), sqlOption::equals),
                values,
                maskBody(effect.body()),
                mask(effect.note()),
                mask(effect.batching()));
    }

    /** Only the HTTP sink has a URL. In another sink, {@code URL} is the name of a column or a parameter. */
    private String maskUrl(String url) {
        List<String> configured = config.keySet().stream()
                .filter(URL_OPTIONS.asMatchPredicate())
                .map(config::get)
                .toList();
        String masked = maskPart(url, URL_OPTIONS.asMatchPredicate());
        return configured.isEmpty() ? masked : QueryMasker.mask(masked, configured);
    }

    /**
     * Masks one part of the output, such as a URL or a statement. It replaces the secrets if they can be located
     * exactly, and otherwise hides the whole text.
     *
     * @param isMadeFrom selects the options from which the sink has made this text
     */
    private String maskPart(String text, Predicate<String> isMadeFrom) {
        List<ResolvedSecret> partSecrets = secrets.stream()
                .filter(secret -> isMadeFrom.test(secret.option()))
                .toList();
        return text.isEmpty() || allFoundExactly(text, partSecrets)
                ? replaceInPart(text, partSecrets)
                : describeHidden(partSecrets);
    }

    /**
     * Returns whether each secret occurs in the text as often as the options refer to it. A secret that occurs too
     * seldom was expanded as a template or has changed. A secret that occurs too often is also part of other text, from
     * which a reader could guess it.
     */
    private static boolean allFoundExactly(String text, List<ResolvedSecret> partSecrets) {
        List<String> references =
                partSecrets.stream().map(ResolvedSecret::reference).toList();
        return partSecrets.stream()
                .allMatch(secret -> secret.countIn(text) == Collections.frequency(references, secret.reference()));
    }

    /** Replaces the secrets of this part, and those that may appear in any part. */
    private String replaceInPart(String text, List<ResolvedSecret> partSecrets) {
        return replaced(
                text,
                secrets.stream()
                        .filter(secret -> partSecrets.contains(secret) || !appearsInOnePartOnly(secret.option()))
                        .toList());
    }

    /** Returns the options as they are configured, with their references, to be shown in place of the text. */
    private String describeHidden(List<ResolvedSecret> partSecrets) {
        return partSecrets.stream()
                .map(ResolvedSecret::option)
                .distinct()
                .map(option -> option + "=" + config.get(option))
                .collect(Collectors.joining(", ", "[hidden] made from ", ""));
    }

    /** Returns whether the option's value can appear only in a URL, a body or one statement. */
    private static boolean appearsInOnePartOnly(String option) {
        return URL_OPTIONS.matcher(option).matches()
                || BODY_OPTIONS.matcher(option).matches()
                || option.endsWith(".sql");
    }

    /** Replaces the longest secret first, and doesn't search the inserted references for the shorter secrets. */
    private static String replaced(String text, List<ResolvedSecret> longestFirst) {
        if (longestFirst.isEmpty()) {
            return text;
        }
        ResolvedSecret first = longestFirst.get(0);
        return Arrays.stream(first.forms().split(text, -1))
                .map(between -> replaced(between, longestFirst.subList(1, longestFirst.size())))
                .collect(Collectors.joining(first.reference()));
    }
}
