package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterDelta;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The authorization of a node without an authorizer: permits everything, and adds no stage to any request. */
public final class NoAuthorizer implements Authorization {
    private static final Logger LOG = LoggerFactory.getLogger(NoAuthorizer.class);

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return next;
    }

    @Override
    public NodeStatusHandler guard(NodeOperations operations) {
        return operations;
    }

    @Override
    public Forwarding audited(Forwarding forwarding) {
        return forwarding;
    }

    @Override
    public boolean isBroker(ApiRequest<?> request) {
        return true;
    }

    @Override
    public TopicRights visibleTopics() {
        return _ -> _ -> true;
    }

    @Override
    public TopicRights creatableTopics() {
        return _ -> _ -> true;
    }

    @Override
    public TopicRights readableTopics() {
        return _ -> _ -> true;
    }

    @Override
    public TopicRights writableTopics() {
        return _ -> _ -> true;
    }

    @Override
    public boolean isAllowed(KafkaPrincipal principal, InetAddress host, AccessRight right) {
        return true;
    }

    @Override
    public void auditRefusal(KafkaPrincipal principal, InetAddress host, String request,
            AccessRight missing) {}

    @Override
    public Optional<AuditLog> auditLog() {
        return Optional.empty();
    }

    /** Only warns, since the controllers let no ACLs in but those that are copied into a wholly open cluster. */
    @Override
    public void onDelta(ClusterDelta delta) {
        if (delta.before().access().acls().isEmpty() && !delta.after().access().acls().isEmpty())
            LOG.warn("The cluster has ACLs, but this broker allows all requests: set authorizer.class.name");
    }
}
