package io.tidemark.broker.registry.store;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.task.Outcome;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the floor in {@code schema.id.floor} of all brokers. The controller raises it by {@link RegistryTopic#ID_BLOCK}
 * when it deletes the topic, so this class writes it only for ids beyond that block, such as imported ones.
 */
public final class ConfiguredIdFloor implements IdFloor {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredIdFloor.class);
    private static final ConfigKey<Integer> KEY = InternalTopicKeys.SCHEMA_ID_FLOOR;

    /** How long a request may take, and so how soon it is repeated. */
    private static final int TIMEOUT_MS = 10_000;

    private final BrokerContext context;
    private int requested;
    private long requestedAtMs;

    public ConfiguredIdFloor(BrokerContext context) {
        this.context = context;
    }

    @Override
    public int get() {
        return Math.max(stored(), context.config().get(KEY));
    }

    private int stored() {
        return KEY.valueIn(context.images().get().configs().of(ConfigResource.CLUSTER_DEFAULT)::value)
                .orElse(0);
    }

    @Override
    public void cover(int maxId) {
        if (maxId - stored() <= RegistryTopic.ID_BLOCK)
            return;
        int floor = maxId - maxId % RegistryTopic.ID_BLOCK;
        long nowMs = context.clock().monotonicMs();
        if (floor == requested && nowMs - requestedAtMs < TIMEOUT_MS)
            return;
        boolean isFirstAttempt = floor != requested;
        requested = floor;
        requestedAtMs = nowMs;
        ApiKeys api = ApiKeys.INCREMENTAL_ALTER_CONFIGS;
        context.forwarding().forward(api, api.latestVersion(), request(floor), TopicCreator.OWN_PRINCIPAL,
                TIMEOUT_MS, outcome -> {
                    if (isFirstAttempt && !isAccepted(outcome))
                        LOG.warn("Failed to raise {} to {}; retrying: {}", KEY, floor, outcome);
                });
    }

    private static IncrementalAlterConfigsRequestData request(int floor) {
        AlterConfigsResource allBrokers = new AlterConfigsResource().setResourceName("")
                .setResourceType(org.apache.kafka.common.config.ConfigResource.Type.BROKER.id());
        allBrokers.configs().add(new AlterableConfig().setName(KEY.name()).setValue(Integer.toString(floor))
                .setConfigOperation(OpType.SET.id()));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(allBrokers);
        return request;
    }

    private static boolean isAccepted(Outcome<ApiMessage> outcome) {
        return outcome instanceof Outcome.Answered<ApiMessage>(IncrementalAlterConfigsResponseData response)
                && response.responses().getFirst().errorCode() == Errors.NONE.code();
    }
}
