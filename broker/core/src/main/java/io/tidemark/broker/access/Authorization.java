package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import java.net.InetAddress;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Decides what the clients of a broker may do. Safe on any thread. */
public interface Authorization extends RequestFilter {
    /** Returns the authorization that the node is configured with. */
    static Authorization of(NodeConfig config, Supplier<ClusterImage> images, Clock clock) {
        return AccessSettings.of(config)
                .<Authorization>map(settings -> new AccessControl(settings, images, new AuditLog(clock)))
                .orElseGet(NoAuthorizer::new);
    }

    /** Returns a handler that tells clients only what they may know. */
    NodeStatusHandler guard(NodeStatusHandler handler);

    /** Returns a forwarding that writes the topics which are created through it to the audit log. */
    Forwarding audited(Forwarding forwarding);

    /** Returns whether the client of a request has the rights of a broker. */
    boolean isBroker(ApiRequest<?> request);

    /** Returns whether the client of a request may know of a topic. */
    Predicate<String> visibleTopics(ApiRequest<?> request);

    /** Returns whether the client of a request may create a topic. */
    Predicate<String> creatableTopics(ApiRequest<?> request);

    /** Returns whether the client of a request may read a topic. */
    Predicate<String> readableTopics(ApiRequest<?> request);

    /** Returns whether a client has a right. For requests that do not pass the router, as are the next two. */
    boolean isAllowed(KafkaPrincipal principal, InetAddress host, AccessRight right);

    /** Writes to the audit log that a request was refused for lack of a right. */
    void auditRefusal(KafkaPrincipal principal, InetAddress host, String request, AccessRight missing);

    /** Writes a change to the audit log. */
    void auditChange(KafkaPrincipal principal, InetAddress host, String request, String change);

    /** Applies changed ACLs. Called on the shard that applies the metadata. */
    void onDelta(ClusterDelta delta);
}
