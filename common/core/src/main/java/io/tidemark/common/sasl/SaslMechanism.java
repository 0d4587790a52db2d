package io.tidemark.common.sasl;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The SASL mechanisms that are served. */
public enum SaslMechanism {
    PLAIN("PLAIN"), SCRAM_SHA_256("SCRAM-SHA-256"), SCRAM_SHA_512("SCRAM-SHA-512"), OAUTHBEARER(
            "OAUTHBEARER"),
    GSSAPI("GSSAPI");

    private final String label;

    SaslMechanism(String label) {
        this.label = label;
    }

    /** The name in the protocol and in settings. */
    public String label() {
        return label;
    }

    /** The mechanism with this name, if it is served. */
    public static Optional<SaslMechanism> of(String label) {
        return Arrays.stream(values()).filter(each -> each.label.equals(label)).findFirst();
    }

    boolean isScram() {
        return this == SCRAM_SHA_256 || this == SCRAM_SHA_512;
    }

    /** The names of all mechanisms, for messages. */
    static String labels() {
        return Arrays.stream(values()).map(SaslMechanism::label).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return label;
    }
}
