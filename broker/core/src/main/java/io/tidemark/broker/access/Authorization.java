package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.audit.AuditSink;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Decides what the clients of a broker may do. Safe on any thread. */
public interface Authorization extends RequestFilter {
    /** Returns the authorization of a node whose authorizer, if it has one, is not a plug-in. */
    static Authorization of(NodeConfig config, Supplier<ClusterImage> images, Clock clock) {
        return of(config, Optional.empty(), images, clock, AuditSink.NONE);
    }

    /** Returns the authorization that the node is configured with. */
    static Authorization of(NodeConfig config, Optional<AuthorizerPlugin> plugin,
            Supplier<ClusterImage> images, Clock clock, AuditSink trail) {
        if (plugin.isPresent())
            return new PluginAccessControl(plugin.get(), images, new AuditLog(clock, trail));
        if (SecurityKeys.isAuthorizerPlugin(config.get(SecurityKeys.AUTHORIZER_CLASS_NAME)))
            throw new IllegalArgumentException("ACLs must not decide in place of the configured plug-in");
        return AccessSettings.of(config)
                .map(settings -> StandardAuthorizer.of(settings, images.get()))
                .<Authorization>map(
                        authorizer -> new AccessControl(authorizer, images, new AuditLog(clock, trail)))
                .orElseGet(NoAuthorizer::new);
    }

    /** Returns the stages of requests that pass another filter before they are refused. It may call {@link #isBroker}. */
    default List<RequestFilter> after(RequestFilter first) {
        return List.of(first, this);
    }

    /** Returns the authorizer if it is a plug-in. Then {@link #isAllowed} allows nothing outside its evaluations. */
    default Optional<AuthorizerPlugin> plugin() {
        return Optional.empty();
    }

    /** Returns the authorizer if it is the node's own, which answers at once. */
    default Optional<Authorizer> acls() {
        return Optional.empty();
    }

    /** Returns a handler that applies the rules of the operations. */
    NodeStatusHandler guard(NodeOperations operations);

    /** Returns a forwarding that writes the topics which are created through it to the audit log. */
    Forwarding audited(Forwarding forwarding);

    /** Returns whether the client of a request has the rights of a broker. */
    boolean isBroker(ApiRequest<?> request);

    /** Returns whether the client of a request may know of a topic. */
    TopicRights visibleTopics();

    /** Returns whether the client of a request may create a topic. */
    TopicRights creatableTopics();

    /** Returns whether the client of a request may read a topic. */
    TopicRights readableTopics();

    /** Returns whether the client of a request may write to a topic. */
    TopicRights writableTopics();

    /** Returns whether a client has a right. For requests that do not pass the router, as is the next method. */
    boolean isAllowed(KafkaPrincipal principal, InetAddress host, AccessRight right);

    /** Writes to the audit log that a request was refused for lack of a right. */
    void auditRefusal(KafkaPrincipal principal, InetAddress host, String request, AccessRight missing);

    /** Returns the log for events that no rule describes. A node without an authorizer has none. */
    Optional<AuditLog> auditLog();

    /** Applies changed ACLs. Called on the shard that applies the metadata. */
    void onDelta(ClusterDelta delta);
}
