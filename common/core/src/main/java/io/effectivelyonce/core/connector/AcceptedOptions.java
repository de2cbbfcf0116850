package io.effectivelyonce.core.connector;

import io.effectivelyonce.core.config.OptionValues;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a configuration that validation checks against the servers.
 *
 * @param values the options, in which each rejected option has its default. They may still violate cross-option rules.
 * @param rejected the options that validation has already rejected, and those that a misspelt key probably means
 */
public record AcceptedOptions(OptionValues values, Set<String> rejected) {

    /** Returns the configuration without the rejected options. */
    public Map<String, String> configured() {
        return values.configured();
    }

    /**
     * Returns whether no rejected option begins with one of these prefixes. A server check that depends on a rejected
     * option must be skipped, because it would report a problem of the default.
     */
    public boolean areValid(String... prefixes) {
        return rejected.stream().noneMatch(key -> Stream.of(prefixes).anyMatch(key::startsWith));
    }
}
