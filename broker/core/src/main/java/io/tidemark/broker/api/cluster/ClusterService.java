package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.security.CreateDelegationTokenApi;
import io.tidemark.broker.api.security.DescribeAclsApi;
import io.tidemark.broker.api.security.DescribeDelegationTokenApi;
import io.tidemark.broker.api.security.DescribeUserScramCredentialsApi;
import io.tidemark.broker.api.security.SaslApis;
import io.tidemark.broker.api.security.SecurityChangeApis;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.sasl.TokenSecret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Serves the requests about the cluster as a whole: from the metadata, or by forwarding them to the active controller. */
public record ClusterService(NodeConfig config, MetadataCache images, Forwarding forwarding,
        TopicCreator topics,
        LogLevels logLevels) implements BrokerService {
    /** The keys that Kafka's admin client sends with {@code bootstrap.controllers}, besides DescribeCluster. */
    private static final Set<ApiKeys> OF_TOOLS = Set.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.DESCRIBE_ACLS, ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS, ApiKeys.DESCRIBE_CONFIGS,
            ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS, ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS, ApiKeys.UPDATE_FEATURES, ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.ADD_RAFT_VOTER, ApiKeys.REMOVE_RAFT_VOTER, ApiKeys.UNREGISTER_BROKER,
            ApiKeys.UNREGISTER_CONTROLLER);

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        LoggerConfigs loggers = new LoggerConfigs(config.nodeId(), logLevels);
        boolean hasAuthorizer = !config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty();
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(ForwardedApis.all(images, forwarding));
        Collections.addAll(handlers,
                new MetadataApi(images, topics, config.get(ReplicationKeys.AUTO_CREATE_TOPICS_ENABLE)),
                new DescribeClusterApi(images), new DescribeTopicPartitionsApi(config, images),
                new DescribeConfigsApi(config, images, loggers),
                new IncrementalAlterConfigsApi(controllers(), loggers), new ListConfigResourcesApi(images),
                new DescribeClientQuotasApi(images), new DescribeUserScramCredentialsApi(images),
                new DescribeAclsApi(hasAuthorizer, images),
                SecurityChangeApis.changeAcls(ApiKeys.CREATE_ACLS, hasAuthorizer, controllers()),
                SecurityChangeApis.changeAcls(ApiKeys.DELETE_ACLS, hasAuthorizer, controllers()),
                new CreateDelegationTokenApi(controllers()),
                SecurityChangeApis.renewToken(controllers()), SecurityChangeApis.expireToken(controllers()),
                new DescribeDelegationTokenApi(images, TokenSecret.of(config)), SaslApis.handshake(),
                SaslApis.authenticate());
        return handlers;
    }

    /** Returns the handlers for a controller's port (KIP-919). */
    public List<ApiHandler<?, ?>> controllerHandlers() {
        return Stream.concat(handlers().stream().filter(each -> OF_TOOLS.contains(each.key())),
                Stream.of(new DescribeControllersApi(images))).toList();
    }

    private <Q extends ApiMessage> RequestHandler<Q, ApiMessage> controllers() {
        return ForwardedApis.controllers(forwarding);
    }
}
