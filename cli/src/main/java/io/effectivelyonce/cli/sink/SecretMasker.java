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
 */
public final class SecretMasker {
    /** These options hold a request's URL, under our name and under the names that other HTTP sinks use. */
    private static final Pattern OF_URL = Pattern.compile("http\\.(api\\.)?url|connect\\.http\\.endpoint");

    private static final Pattern OF_BODY =
            Pattern.compile("request\\.body|template\\..*|batch\\.(pre|suf)fix|connect\\.http\\.request\\.content");

    /**
     * The values of these options, which are for Connect and for clients, never appear in a statement, document or
     * request.
     */
    private static final Pattern OF_CLIENTS =
            Pattern.compile("(^|^delivery\\.)connection\\.|converter\\.|\\.override\\.|^topics|^errors\\.|^tasks\\.");

    private static final Set<ConfigDef.Type> NO_TEXT =
            Set.of(ConfigDef.Type.INT, ConfigDef.Type.LONG, ConfigDef.Type.DOUBLE, ConfigDef.Type.BOOLEAN);

    private final Map<String, String> config;
    /** Sorted with the longest first. A secret appears once for each reference to it. */
    private final List<ResolvedSecret> secrets = new ArrayList<>();

    SecretMasker(Map<String, String> config, ConfigDef definitions, WorkerConfig worker) {
        this.config = config;
        config.forEach((option, text) -> {
            ConfigDef.ConfigKey definition = definitions.configKeys().get(option);
            if (!OF_CLIENTS.matcher(option).find() && (definition == null || !NO_TEXT.contains(definition.type))) {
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
        return maskPart(body, OF_BODY.asMatchPredicate());
    }

    Effect mask(Effect effect) {
        Map<String, String> values = new LinkedHashMap<>(effect.values());
        values.replaceAll((name, value) -> value == null
                ? null
                : maskPart(
                        value,
                        option -> name.equals("URL") && OF_URL.matcher(option).matches()));
        // The action of a statement has its name, from which the name of the option with its SQL follows.
        String statement = effect.action().replaceFirst("^" + Effect.STATEMENT, "statements.") + ".sql";
        return new Effect(
                maskPart(effect.action(), option -> false),
                maskPart(effect.sql(), statement::equals),
                values,
                maskBody(effect.body()),
                mask(effect.remark()));
    }

    /**
     * Masks one part of the output, such as a URL or a statement. It replaces the secrets if they can be located
     * exactly, and otherwise hides the whole text.
     *
     * @param isMadeFrom selects the options from which the sink has made this text
     */
    private String maskPart(String text, Predicate<String> isMadeFrom) {
        List<ResolvedSecret> ofPart = secrets.stream()
                .filter(secret -> isMadeFrom.test(secret.option()))
                .toList();
        return text.isEmpty() || allFoundExactly(text, ofPart) ? replaceInPart(text, ofPart) : describeHidden(ofPart);
    }

    /**
     * Returns whether each secret occurs in the text as often as the options refer to it. A secret that occurs too
     * seldom was expanded as a template or has changed. A secret that occurs too often is also part of other text, from
     * which a reader could guess it.
     */
    private static boolean allFoundExactly(String text, List<ResolvedSecret> ofPart) {
        List<String> references = ofPart.stream().map(ResolvedSecret::reference).toList();
        return ofPart.stream()
                .allMatch(secret -> secret.countIn(text) == Collections.frequency(references, secret.reference()));
    }

    /** Replaces the secrets of this part, and those that may appear in any part. */
    private String replaceInPart(String text, List<ResolvedSecret> ofPart) {
        return replaced(
                text,
                secrets.stream()
                        .filter(secret -> ofPart.contains(secret) || !isOfOnePart(secret.option()))
                        .toList());
    }

    /** Returns the options as they are configured, with their references, to be shown in place of the text. */
    private String describeHidden(List<ResolvedSecret> ofPart) {
        return ofPart.stream()
                .map(ResolvedSecret::option)
                .distinct()
                .map(option -> option + "=" + config.get(option))
                .collect(Collectors.joining(", ", "[hidden] made from ", ""));
    }

    /** Returns whether the option's value can appear only in a URL, a body or one statement. */
    private static boolean isOfOnePart(String option) {
        return OF_URL.matcher(option).matches() || OF_BODY.matcher(option).matches() || option.endsWith(".sql");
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
