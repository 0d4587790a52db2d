package io.tidemark.broker.node;

import io.tidemark.broker.access.AccessControl;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.AuditLog;
import io.tidemark.broker.access.AuditedForwarding;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.access.cluster.ClusterAccessRules;
import io.tidemark.broker.access.cluster.MetadataRule;
import io.tidemark.broker.access.records.FetchRule;
import io.tidemark.broker.access.records.RecordAccessRules;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ApiRouter;
import io.tidemark.broker.api.NodeStatusHandler;
import io.tidemark.broker.group.access.GroupAccessRules;
import io.tidemark.broker.share.access.ShareAcknowledgeRule;
import io.tidemark.broker.share.access.ShareFetchRule;
import io.tidemark.broker.transaction.access.TransactionAccessRules;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.AclValidation;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Guards the handlers of a broker with an authorizer, by the newest ACLs. Safe on any thread. */
final class AccessService implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(AccessService.class);

    private final AuditLog audit;
    private final FetchRule fetch;
    private final AccessControl control;
    private volatile StandardAuthorizer authorizer;

    AccessService(BrokerContext context, AccessSettings settings) {
        authorizer = StandardAuthorizer.of(settings, context.images().get().access());
        TopicNames names = new TopicNames(context.images());
        fetch = new FetchRule(names, () -> authorizer);
        List<AccessRule<?, ?>> rules = new ArrayList<>(ClusterAccessRules.all(context.images()));
        rules.add(new MetadataRule(names, context.config().get(ReplicationKeys.AUTO_CREATE_TOPICS_ENABLE)));
        rules.add(fetch);
        rules.add(new ShareFetchRule(names, () -> authorizer));
        rules.add(ShareAcknowledgeRule.create(names));
        rules.addAll(RecordAccessRules.all(names));
        rules.addAll(GroupAccessRules.all(names));
        rules.addAll(TransactionAccessRules.all(names));
        audit = new AuditLog(context.environment().clock());
        control = new AccessControl(rules, () -> authorizer, context.images(), audit);
    }

    ApiHandler<?, ?> guard(ApiHandler<?, ?> handler) {
        return control.guard(handler);
    }

    NodeStatusHandler guard(NodeStatusHandler handler) {
        return control.guard(handler);
    }

    /** Returns a context that logs the topics which are created through it. */
    BrokerContext audited(BrokerContext context) {
        return context.with(new AuditedForwarding(context.forwarding(), audit));
    }

    /** Returns whether the client of a request has the rights of a broker. */
    boolean isBroker(ApiRequest<?> request) {
        return control.access(request).quietly().mayOnCluster(AclOperation.CLUSTER_ACTION);
    }

    /** Returns whether the client of a request may know of a topic. */
    Predicate<String> visibleTopics(ApiRequest<?> request) {
        ClientAccess access = new ClientAccess(request.principal(), request.connection().remoteAddress(),
                authorizer);
        return topic -> access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Returns whether the client of a request may create a topic. */
    Predicate<String> creatableTopics(ApiRequest<?> request) {
        ClientAccess access = control.access(request);
        return topic -> access.quietly().mayOnCluster(AclOperation.CREATE)
                || access.may(AclOperation.CREATE, ResourceType.TOPIC, topic);
    }

    /** Returns whether the client of a request may read a topic. */
    Predicate<String> readableTopics(ApiRequest<?> request) {
        ClientAccess access = control.access(request);
        return topic -> access.may(AclOperation.READ, ResourceType.TOPIC, topic);
    }

    /** Lets the rules forget connections that have closed. */
    void follow(ApiRouter router) {
        router.onConnectionClosed(fetch::onClosed);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        authorizer = authorizer.after(delta);
        delta.acls().stream().map(delta.after().access().aclsById()::get).filter(Objects::nonNull)
                .map(StandardAcl::of).forEach(AccessService::warnIfIneffective);
    }

    /** Such an ACL is an ALLOW, or was stored by an earlier release. */
    private static void warnIfIneffective(StandardAcl acl) {
        AclValidation.problem(acl).ifPresent(
                problem -> LOG.warn("The ACL {} has no effect and should be replaced: {}", acl, problem));
    }
}
