package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.security.CreateAclsApi;
import io.tidemark.broker.api.security.CreateDelegationTokenApi;
import io.tidemark.broker.api.security.DelegationTokenChangeApi;
import io.tidemark.broker.api.security.DeleteAclsApi;
import io.tidemark.broker.api.security.DescribeAclsApi;
import io.tidemark.broker.api.security.DescribeDelegationTokenApi;
import io.tidemark.broker.api.security.DescribeUserScramCredentialsApi;
import io.tidemark.broker.api.security.SaslAuthenticateApi;
import io.tidemark.broker.api.security.SaslHandshakeApi;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.sasl.TokenSecret;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Creates the handlers of the keys about the cluster as a whole: those that a broker serves from its metadata image,
 * and those that it forwards to the active controller.
 */
public final class ClusterApis {
    private ClusterApis() {}

    /** Returns one handler for each key. */
    public static List<ApiHandler<?, ?>> all(NodeConfig config, MetadataCache images, Forwarding forwarding,
            MetadataApi.TopicCreation topicCreation, LogLevels logLevels) {
        LoggerConfigs loggers = new LoggerConfigs(config.nodeId(), logLevels);
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(ForwardedApi.all(forwarding));
        handlers.removeIf(each -> each.key() == ApiKeys.INCREMENTAL_ALTER_CONFIGS);
        handlers.add(new IncrementalAlterConfigsApi(ForwardedApi.incrementalAlterConfigs(forwarding),
                loggers));
        handlers.add(new MetadataApi(images, topicCreation));

        handlers.add(new DescribeClusterApi(images));
        handlers.add(new DescribeConfigsApi(config, images, loggers));
        handlers.add(new DescribeTopicPartitionsApi(config, images));
        handlers.add(new ListConfigResourcesApi(images));
        handlers.add(new DescribeClientQuotasApi(images));
        handlers.add(new DescribeUserScramCredentialsApi(images));
        handlers.addAll(ofAccess(config, images, forwarding));
        return handlers;
    }

    /** Returns the handlers of ACLs, delegation tokens and logins. */
    private static List<ApiHandler<?, ?>> ofAccess(NodeConfig config, MetadataCache images,
            Forwarding forwarding) {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>();
        boolean hasAuthorizer = !config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty();
        handlers.add(new DescribeAclsApi(hasAuthorizer, images));
        handlers.add(new CreateAclsApi(hasAuthorizer,
                ForwardedApi.withoutTimeout(ApiKeys.CREATE_ACLS, forwarding)));
        handlers.add(new DeleteAclsApi(hasAuthorizer,
                ForwardedApi.withoutTimeout(ApiKeys.DELETE_ACLS, forwarding)));
        handlers.add(new CreateDelegationTokenApi(
                ForwardedApi.withoutTimeout(ApiKeys.CREATE_DELEGATION_TOKEN, forwarding)));
        handlers.add(DelegationTokenChangeApi
                .renew(ForwardedApi.withoutTimeout(ApiKeys.RENEW_DELEGATION_TOKEN, forwarding)));
        handlers.add(DelegationTokenChangeApi
                .expire(ForwardedApi.withoutTimeout(ApiKeys.EXPIRE_DELEGATION_TOKEN, forwarding)));
        handlers.add(new DescribeDelegationTokenApi(images, TokenSecret.of(config)));
        handlers.add(new SaslHandshakeApi());
        handlers.add(new SaslAuthenticateApi());
        return handlers;
    }
}
