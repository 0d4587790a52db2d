package io.tidemark.controller.rpc;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes may connect to a controller with an authorizer: those whose principal is a super user or has
 * ClusterAction. The principal is the name of the login, or else that of the certificate. Confined to the event loop.
 */
public final class PeerAccess {
    /** The decision about a peer. */
    sealed interface Verdict {
        /** The peer may connect. */
        record Permitted() implements Verdict {}

        /**
         * The peer lacks the right.
         *
         * @param sentence for the operator, with the remedy
         */
        record Refused(String sentence) implements Verdict {}

        /**
         * This controller has no ACLs yet, or its plug-in has failed: the peer has to try again.
         *
         * @param sentence for the operator
         */
        record TooEarly(String sentence) implements Verdict {}
    }

    static final Verdict PERMITTED = new Verdict.Permitted();

    private static final AccessRight NEEDED = AccessRight.onCluster(AclOperation.CLUSTER_ACTION);

    /** An authorizer that is a plug-in, and the loop that gets its answers. */
    private record PeerPlugin(AuthorizerPlugin plugin, Shard shard) {}

    private final AccessSettings settings;
    private final Supplier<ClusterImage> committed;
    private final String listener;
    private final DefaultKafkaPrincipalBuilder principals;

    /** By the ACLs of {@code acls}; null before the first metadata. */
    private @Nullable StandardAuthorizer authorizer;
    private AccessImage acls = ClusterImage.EMPTY.access();
    private @Nullable PeerPlugin foreign;

    private PeerAccess(AccessSettings settings, Supplier<ClusterImage> committed, String listener,
            SslPrincipalMapper mapper) {
        this.settings = settings;
        this.committed = committed;
        this.listener = listener;
        principals = new DefaultKafkaPrincipalBuilder(null, mapper);
    }

    /**
     * Reads the settings of the controllers' listener.
     *
     * @param committed returns the newest metadata; called on the event loop
     * @return empty if the node has no authorizer
     * @throws IOException if a setting cannot be used, with a sentence for the operator
     */
    public static Optional<PeerAccess> of(NodeConfig config, Supplier<ClusterImage> committed)
            throws IOException {
        Optional<AccessSettings> settings = AccessSettings.of(config);
        if (settings.isEmpty())
            return Optional.empty();
        String listener = config.listeners().controllerNames().getFirst();
        try {
            SslPrincipalMapper mapper = SslPrincipalMapper
                    .fromRules(config.forListener(listener, SecurityKeys.SSL_PRINCIPAL_MAPPING_RULES));
            return Optional.of(new PeerAccess(settings.get(), committed, listener, mapper));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "Failed to open the controller listener %s: %s; correct %s.".formatted(listener,
                            e.getMessage(), SecurityKeys.SSL_PRINCIPAL_MAPPING_RULES),
                    e);
        }
    }

    /** Lets a plug-in, if there is one, decide instead of the ACLs. Called before the port opens. */
    public PeerAccess consulting(Optional<AuthorizerPlugin> plugin, Shard shard) {
        foreign = plugin.map(each -> new PeerPlugin(each, shard)).orElse(null);
        return this;
    }

    /**
     * Decides about a peer.
     *
     * @param user the principal by its login or the principal builder; empty if there is neither
     * @param then runs on the event loop, at once unless a plug-in decides
     */
    void check(Channel channel, Optional<KafkaPrincipal> user, Consumer<Verdict> then) {
        InetAddress host = channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress()
                : InetAddress.getLoopbackAddress();
        KafkaPrincipal principal;
        try {
            principal = principal(channel, host, user);
        } catch (KafkaException e) {
            then.accept(new Verdict.Refused(
                    "The name in this node's certificate cannot be mapped: " + e.getMessage()));
            return;
        }
        if (foreign == null || settings.superUsers().contains(AccessSettings.plain(principal)))
            then.accept(check(principal, host));
        else
            ask(foreign.plugin(), foreign.shard(), principal, host, then);
    }

    private void ask(AuthorizerPlugin plugin, Shard shard, KafkaPrincipal principal, InetAddress host,
            Consumer<Verdict> then) {
        RequestHeader header = new RequestHeader(ApiKeys.ENVELOPE, (short) 0, "controller", 0);
        plugin.evaluate(shard, plugin.context(header, listener, principal, host),
                () -> decide(plugin, principal, host),
                verdict -> then.accept(
                        verdict.orElse(new Verdict.TooEarly("the authorizer has failed or timed out"))));
    }

    private KafkaPrincipal principal(Channel channel, InetAddress host, Optional<KafkaPrincipal> user) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (user.isPresent())
            return user.get();
        return tls == null ? KafkaPrincipal.ANONYMOUS
                : principals.build(new SslAuthenticationContext(tls.engine().getSession(), host, listener));
    }

    Verdict check(KafkaPrincipal principal, InetAddress host) {
        if (settings.superUsers().contains(AccessSettings.plain(principal)))
            return PERMITTED;
        ClusterImage image = committed.get();
        if (image.clusterId().isEmpty())
            return new Verdict.TooEarly(
                    principal + " is not a super user, and this controller has no ACLs yet");
        return decide(authorizer(image), principal, host);
    }

    private static Verdict decide(Authorizer by, KafkaPrincipal principal, InetAddress host) {
        return by.isAllowed(principal, host, NEEDED.operation(), NEEDED.type(),
                NEEDED.name())
                        ? PERMITTED
                        : new Verdict.Refused(
                                NEEDED.missingFor(principal) + ": grant it that right, or add it to "
                                        + SecurityKeys.SUPER_USERS + " of all nodes.");
    }

    @SuppressWarnings("ReferenceEquality") // Each change of ACLs creates another image of them.
    private StandardAuthorizer authorizer(ClusterImage image) {
        AccessImage newest = image.access();
        StandardAuthorizer known = authorizer;
        if (known != null && acls == newest)
            return known;
        StandardAuthorizer created = StandardAuthorizer.of(settings, image);
        authorizer = created;
        acls = newest;
        return created;
    }
}
