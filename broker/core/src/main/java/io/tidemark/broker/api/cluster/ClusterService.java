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
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Serves the requests about the cluster as a whole: from the metadata, or by forwarding them to the active controller. */
public record ClusterService(NodeConfig config, MetadataCache images, Forwarding forwarding,
        TopicCreator topics,
        LogLevels logLevels) implements BrokerService {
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

    private <Q extends ApiMessage> RequestHandler<Q, ApiMessage> controllers() {
        return ForwardedApis.controllers(forwarding);
    }
}
