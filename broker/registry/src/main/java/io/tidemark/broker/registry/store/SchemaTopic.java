package io.tidemark.broker.registry.store;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.task.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The topic {@code _schemas} in the cluster's metadata. It is created by the first change. Safe on any thread. */
record SchemaTopic(BrokerContext context) {

    static final String NAME = RegistryTopic.NAME;

    static final int MAX_MESSAGE_BYTES = 8 << 20;
    private static final int SEGMENT_BYTES = 100 << 20;
    /** Records cannot be read without their schema, and schemas are few, so each is flushed. */
    private static final Map<String, String> CONFIGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT,
            TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false",
            TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1",
            TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(SEGMENT_BYTES),
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(MAX_MESSAGE_BYTES));

    @Nullable
    TopicImage image() {
        return context.images().get().topics().topic(NAME);
    }

    /** Returns its leader according to this broker's metadata; null without the topic. */
    @Nullable
    SchemaLeader leader() {
        TopicImage topic = image();
        if (topic == null)
            return null;
        PartitionImage partition = topic.partitions().get(0);
        return new SchemaLeader(topic.id(), partition.leader(), partition.leaderEpoch());
    }

    /** Returns why the leader that this broker knows may not have all schemas. */
    Optional<String> doubt() {
        MetadataCache images = context.images();
        TopicImage topic = image();
        if (topic != null && topic.partitions().size() > 1)
            return Optional.of("The topic %s has %d partitions, and must have one."
                    .formatted(NAME, topic.partitions().size()));
        if (images.mayBeCutOff() || (topic != null && images.isLeaderStale(topic, 0)))
            return Optional.of("Broker " + images.brokerId() + " has no contact with the controllers.");
        return Optional.empty();
    }

    /** Returns whether only a mirror may write to it. */
    boolean isMirrored() {
        TopicImage topic = image();
        return topic != null && context.images().get().mirrors().isReadOnly(topic.id());
    }

    /** Returns whether retention leaves its records alone. */
    boolean isOnlyCompacted() {
        return !context.images().settings().of(NAME).get(TopicKeys.CLEANUP_POLICY)
                .contains(TopicConfig.CLEANUP_POLICY_DELETE);
    }

    /** Returns how long compaction keeps the records that delete a key. */
    long tombstoneRetentionMs() {
        return context.images().settings().of(NAME).get(TopicKeys.DELETE_RETENTION_MS);
    }

    /** Asks the active controller, since another node may just have created it. */
    CompletableFuture<Boolean> isConfirmedMissing() {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(true)
                .setTimeoutMs(ReadBarrier.TIMEOUT_MS);
        request.topics().add(definition());
        context.forwarding().forward(ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_TOPICS.latestVersion(), request,
                TopicCreator.OWN_PRINCIPAL, ReadBarrier.TIMEOUT_MS,
                outcome -> result.complete(
                        outcome instanceof Outcome.Answered<ApiMessage>(CreateTopicsResponseData response)
                                && isMissing(Errors.forCode(response.topics().find(NAME).errorCode()))));
        return result;
    }

    private static boolean isMissing(Errors validation) {
        return validation != Errors.TOPIC_ALREADY_EXISTS && !RetryPolicy.isRetriable(validation);
    }

    CompletableFuture<TopicCreator.Result> create() {
        CompletableFuture<TopicCreator.Result> result = new CompletableFuture<>();
        context.topics().create(List.of(definition()), null, result::complete);
        return result;
    }

    /** Gives the topic its configs also if a producer's first record creates it. */
    void defineForAutoCreation() {
        context.topics().defineInternal(NAME, context.config(), CONFIGS);
    }

    private CreatableTopic definition() {
        int replicas = InternalTopics.configuredFactor(NAME, context.config()).orElse(TopicCreator.DEFAULT);
        return TopicCreator.topic(NAME, 1, (short) replicas, CONFIGS);
    }
}
