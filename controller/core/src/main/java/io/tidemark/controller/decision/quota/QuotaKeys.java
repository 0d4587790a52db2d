package io.tidemark.controller.decision.quota;

import java.util.Map;
import java.util.Optional;

/** The quotas of each kind of entity, and their valid values. */
enum QuotaKeys {
    /** For users, client ids, and users with a client id. */
    CLIENTS(Map.of("producer_byte_rate", Numbers.WHOLE, "consumer_byte_rate", Numbers.WHOLE,
            "request_percentage",
            Numbers.ANY, "controller_mutation_rate", Numbers.ANY)),
    /** For addresses. */
    ADDRESSES(Map.of("connection_creation_rate", Numbers.WHOLE));

    private enum Numbers {
        ANY, WHOLE
    }

    /** Clients compute whole numbers with an error of up to this. */
    private static final double EPSILON = 1e-6;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
    private final Map<String, Numbers> keys;

    QuotaKeys(Map<String, Numbers> keys) {
        this.keys = keys;
    }

    /** Returns what is wrong with a quota, in a sentence; empty if it is valid. */
    Optional<String> problem(String key, double value) {
        Numbers numbers = keys.get(key);
        if (numbers == null)
            return Optional.of("Unknown quota key; the valid keys are "
                    + String.join(", ", keys.keySet().stream().sorted().toList()) + ".");
        if (!Double.isFinite(value) || value <= 0)
            return Optional.of("The limit " + key + " must be greater than 0; to lift the quota, remove it.");
        boolean isWhole = Math.abs(Math.rint(value) - value) <= EPSILON;
        return numbers == Numbers.ANY || isWhole ? Optional.empty()
                : Optional.of("The limit " + key + " must be an integer.");
    }
}
