package io.tidemark.controller.rpc;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.sasl.ServerMechanism;
import io.tidemark.common.sasl.ServerMechanisms;
import io.tidemark.controller.call.HelloRequest;
import java.io.IOException;
import java.util.Map;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The logins of nodes at the controllers' port: by SASL's PLAIN, whose only message is part of the hello. A node sends
 * it as soon as it has a name and a password, so that a cluster can begin to require logins while it runs. Immutable;
 * safe on any thread.
 */
public final class PeerLogins {
    /** Requires no logins, and has none. */
    public static final PeerLogins NONE = new PeerLogins(null, ByteString.EMPTY);

    private final @Nullable ServerMechanism required;
    private final ByteString ownToken;

    private PeerLogins(@Nullable ServerMechanism required, ByteString ownToken) {
        this.required = required;
        this.ownToken = ownToken;
    }

    /**
     * Reads the settings of the controllers' listener.
     *
     * @throws IOException if they do not suffice, with a sentence for the operator
     */
    public static PeerLogins of(NodeConfig config) throws IOException {
        String listener = config.listeners().controllerNames().getFirst();
        SecurityProtocol protocol = ConfiguredTls.protocol(config, listener);
        boolean isRequired = protocol == SecurityProtocol.SASL_PLAINTEXT
                || protocol == SecurityProtocol.SASL_SSL;
        DynamicBrokerConfig settings = new DynamicBrokerConfig(config, Map.of(), Map.of());
        boolean hasLogin = settings
                .listenerOverride(listener, SaslMechanism.PLAIN.label(), SecurityKeys.SASL_JAAS_CONFIG)
                .isPresent();
        if (!isRequired && !hasLogin)
            return NONE;
        String mechanism = config.get(SecurityKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL);
        if (isRequired && !mechanism.equals(SaslMechanism.PLAIN.label()))
            throw new IOException(
                    ("Nodes authenticate to controllers with PLAIN only, not %s: SCRAM credentials are in the"
                            + " metadata, which a node receives only after it has authenticated. Set %s=PLAIN.")
                            .formatted(mechanism, SecurityKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL));
        try {
            return new PeerLogins(isRequired ? ServerMechanisms.plain(settings, listener) : null,
                    ownToken(config, listener));
        } catch (ConfigException | SaslException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static ByteString ownToken(NodeConfig config, String listener)
            throws ConfigException, SaslException {
        try (NodeLogin login = NodeLogin.of(config, listener, SaslMechanism.PLAIN.label())) {
            return ByteString.copyFrom(login.begin("").begin());
        }
    }

    /** Adds this node's login to a hello. */
    HelloRequest addTo(HelloRequest hello) {
        return ownToken.isEmpty() ? hello : hello.toBuilder().setPlainToken(ownToken).build();
    }

    /** Checks the login of a peer. */
    PeerLogin check(HelloRequest hello) {
        if (required == null)
            return new PeerLogin.Accepted("");
        if (hello.getPlainToken().isEmpty())
            return new PeerLogin.Refused("node " + hello.getNodeId() + " did not authenticate");
        return switch (required.begin().evaluate(hello.getPlainToken().toByteArray())) {
            case LoginProgress.Complete complete -> new PeerLogin.Accepted(complete.user());
            case LoginProgress.Refused refused -> new PeerLogin.Refused(refused.objection().sentence());
            case LoginProgress.Challenge _ -> new PeerLogin.Refused("its authentication is incomplete");
        };
    }
}
