package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import java.util.function.Predicate;
import java.util.function.Supplier;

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

    /** Applies changed ACLs. Called on the shard that applies the metadata. */
    void onDelta(ClusterDelta delta);
}
