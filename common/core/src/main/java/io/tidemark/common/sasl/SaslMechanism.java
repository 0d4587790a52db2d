package io.tidemark.common.sasl;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;

/** The SASL mechanisms that are served. */
public enum SaslMechanism {
    PLAIN("PLAIN"), SCRAM_SHA_256("SCRAM-SHA-256"), SCRAM_SHA_512("SCRAM-SHA-512"), OAUTHBEARER(
            "OAUTHBEARER");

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

    /**
     * Creates the server side of one login.
     *
     * @param callbacks answers the mechanism's questions about the user
     */
    SaslServer newServer(AuthenticateCallbackHandler callbacks) throws SaslException {
        return switch (this) {
            case PLAIN -> new PlainSaslServer(callbacks);
            case SCRAM_SHA_256 -> scram(ScramMechanism.SCRAM_SHA_256, callbacks);
            case SCRAM_SHA_512 -> scram(ScramMechanism.SCRAM_SHA_512, callbacks);
            case OAUTHBEARER -> new OAuthBearerSaslServer(callbacks);
        };
    }

    private static SaslServer scram(ScramMechanism mechanism, AuthenticateCallbackHandler callbacks)
            throws SaslException {
        return new ScramSaslServer.ScramSaslServerFactory().createSaslServer(mechanism.mechanismName(),
                "kafka", "", Map.of(), callbacks);
    }

    @Override
    public String toString() {
        return label;
    }
}
