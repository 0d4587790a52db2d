package io.tidemark.controller.rpc;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.sasl.LoginExchange;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.sasl.PrincipalPlugin;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.sasl.ServerLogin;
import io.tidemark.common.sasl.ServerMechanism;
import io.tidemark.common.sasl.ServerMechanisms;
import io.tidemark.controller.call.HelloRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * The logins of nodes at the controllers' port, by PLAIN or GSSAPI. Each token is part of a hello, which is repeated
 * while the controller responds with a challenge. A node sends that of PLAIN as soon as it has a name and a password,
 * so that a cluster can begin to require logins while it runs. Safe on any thread.
 */
public final class PeerLogins implements AutoCloseable {
    /** Requires no logins, and has none. */
    public static final PeerLogins NONE = new PeerLogins(null, null, null);

    private final @Nullable NodeLogin own;
    private final @Nullable ServerMechanism required;

    /** Null where logins are required, since the mechanism builds the principal there. */
    private final @Nullable PrincipalPlugin principals;

    private PeerLogins(@Nullable NodeLogin own, @Nullable ServerMechanism required,
            @Nullable PrincipalPlugin principals) {
        this.own = own;
        this.required = required;
        this.principals = principals;
    }

    /**
     * Reads the settings of the controllers' listener. May block.
     *
     * @param role a broker only logs in; a controller also checks the logins of others
     * @throws IOException if they do not suffice, with a sentence for the operator
     */
    public static PeerLogins of(NodeConfig config, NodeConfig.Role role) throws IOException {
        String listener = config.listeners().controllerNames().getFirst();
        SecurityProtocol protocol = config.protocol(listener);
        boolean isRequired = protocol == SecurityProtocol.SASL_PLAINTEXT
                || protocol == SecurityProtocol.SASL_SSL;
        SaslMechanism mechanism = isRequired ? mechanism(config) : SaslMechanism.PLAIN;
        DynamicBrokerConfig settings = new DynamicBrokerConfig(config, Map.of(), Map.of());
        boolean hasLogin = isRequired
                || settings.listenerOverride(listener, mechanism.label(), SecurityKeys.SASL_JAAS_CONFIG)
                        .isPresent();
        boolean serves = role == NodeConfig.Role.CONTROLLER;
        try {
            return new PeerLogins(hasLogin ? NodeLogin.of(config, listener, mechanism.label()) : null,
                    serves && isRequired ? ServerMechanisms.create(settings, listener, mechanism,
                            ClusterImage.EMPTY::access) : null,
                    serves && !isRequired ? PrincipalPlugin.of(settings, listener).orElse(null) : null);
        } catch (ConfigException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static SaslMechanism mechanism(NodeConfig config) throws IOException {
        String label = config.get(SecurityKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL);
        return SaslMechanism.of(label)
                .filter(each -> each == SaslMechanism.PLAIN || each == SaslMechanism.GSSAPI)
                .orElseThrow(() -> new IOException(
                        ("Nodes authenticate to controllers with PLAIN or GSSAPI only, not"
                                + " %s: SCRAM credentials are in the metadata, which a node receives only after it has"
                                + " authenticated. Set %s=PLAIN.")
                                .formatted(label, SecurityKeys.SASL_MECHANISM_CONTROLLER_PROTOCOL)));
    }

    Outbound outbound(String host) {
        return new Outbound(host);
    }

    Inbound inbound() {
        return new Inbound();
    }

    /** Runs a step at once, unless it may block. */
    private static <T> CompletableFuture<T> run(Optional<LoginThreads> threads, Callable<T> step) {
        try {
            return threads.isPresent() ? threads.get().submit(step)
                    : CompletableFuture.completedFuture(step.call());
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void close() {
        if (own != null)
            own.close();
        if (required != null)
            required.close();
    }

    /** This node's login on one connection; one step at a time. */
    final class Outbound {
        private final String host;
        private @Nullable LoginExchange exchange;

        private Outbound(String host) {
            this.host = host;
        }

        /** Adds the first token to a hello, or later the response to the controller's challenge. */
        CompletableFuture<HelloRequest> addTo(HelloRequest hello, ByteString challenge) {
            NodeLogin login = own;
            if (login == null)
                return CompletableFuture.completedFuture(hello);
            return run(login.threads(), () -> ByteString.copyFrom(token(login, challenge)))
                    .thenApply(token -> login.mechanism() == SaslMechanism.PLAIN
                            ? hello.toBuilder().setPlainToken(token).build()
                            : hello.toBuilder().setGssapiToken(token).build());
        }

        private byte[] token(NodeLogin login, ByteString challenge) throws SaslException {
            if (exchange != null)
                return exchange.respond(challenge.toByteArray());
            exchange = login.begin(host);
            return exchange.begin();
        }

        /** With GSSAPI, false until the controller has proven its own identity. */
        boolean isComplete() {
            return exchange == null || exchange.isComplete();
        }
    }

    /** The login of the peer of one connection; one step at a time. */
    final class Inbound {
        private @Nullable ServerLogin login;

        /** Checks a hello; see {@link LoginThreads#submit}. */
        CompletableFuture<PeerLogin> check(HelloRequest hello, LoginOrigin origin) {
            if (principals != null)
                return principals.identify(origin)
                        .thenApply(found -> new PeerLogin.Accepted(Optional.of(found)));
            if (required == null)
                return CompletableFuture.completedFuture(new PeerLogin.Accepted(Optional.empty()));
            ByteString token = required.mechanism() == SaslMechanism.PLAIN ? hello.getPlainToken()
                    : hello.getGssapiToken();
            if (login == null && token.isEmpty())
                return CompletableFuture.completedFuture(new PeerLogin.Refused(
                        "node " + hello.getNodeId() + " did not authenticate by " + required.mechanism()));
            ServerLogin current = login == null ? required.begin(origin) : login;
            return run(required.threads(), () -> evaluate(current, token));
        }

        private PeerLogin evaluate(ServerLogin current, ByteString token) {
            LoginProgress progress = current.evaluate(token.toByteArray());
            login = progress instanceof LoginProgress.Challenge ? current : null;
            return switch (progress) {
                case LoginProgress.Complete complete ->
                    new PeerLogin.Accepted(Optional.of(complete.principal()));
                case LoginProgress.Refused refused -> new PeerLogin.Refused(refused.objection().sentence());
                case LoginProgress.Challenge next ->
                    new PeerLogin.Challenged(ByteString.copyFrom(next.token().bytes()));
            };
        }
    }
}
