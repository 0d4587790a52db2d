package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.client.SourceAddress;
import io.tidemark.broker.mirror.client.SourceApi;
import io.tidemark.broker.mirror.client.SourceBroker;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.task.Backoff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the leaders of partitions at the source, and checks that cluster and topics are still the same ones. It asks
 * when a copy has no leader, and now and then for all: a leader that is cut off from its cluster gives no error. For
 * the same reason it does not stay with one broker. Owned by the shard.
 */
final class SourceLocator {
    private static final Logger LOG = LoggerFactory.getLogger(SourceLocator.class);
    /** Before version 4 a request may create the topics that it names. */
    private static final SourceApi METADATA = new SourceApi(ApiKeys.METADATA, 4, 12);

    private static final int REFRESH_MS = 5_000;
    private static final int MAX_CONNECTION_AGE_MS = 60_000;
    private static final int FIRST_BACKOFF_MS = 50;
    private static final int MAX_BACKOFF_MS = 1_000;

    private final CopyContext context;
    private final MirrorChanged mirror;
    private final BiConsumer<PartitionCopy, SourceLeader> onLeader;
    private Map<Integer, SourceAddress> brokers = Map.of();
    private @Nullable SourceBroker connection;
    private List<PartitionCopy> copies = List.of();
    private int attempts;
    private int failures;
    private long connectMs = Long.MIN_VALUE;
    private long refreshMs = Long.MIN_VALUE;

    SourceLocator(CopyContext context, MirrorChanged mirror,
            BiConsumer<PartitionCopy, SourceLeader> onLeader) {
        this.context = context;
        this.mirror = mirror;
        this.onLeader = onLeader;
    }

    /** Asks for those of these copies that are due. Called periodically. */
    void locate(List<PartitionCopy> all) {
        copies = all;
        if (connection != null && connection.isIdle() && context.nowMs() - connectMs > MAX_CONNECTION_AGE_MS)
            close();
        if (connection == null && context.nowMs() >= connectMs)
            connect();
        ask();
    }

    private void connect() {
        List<SourceAddress> known = Stream
                .concat(mirror.getBootstrapServersList().stream().map(SourceAddress::parse),
                        brokers.values().stream())
                .distinct().toList();
        connectMs = context.nowMs();
        connection = new SourceBroker(context.shard(), known.get(Math.floorMod(attempts++, known.size())),
                SourceFetcher.TIMEOUT_MS);
        connection.connect(context.connector(), mirror, this::ask, this::failed);
    }

    private void ask() {
        if (connection == null || !connection.isIdle())
            return;
        boolean isRefresh = context.nowMs() >= refreshMs;
        List<PartitionCopy> due = isRefresh ? copies
                : copies.stream().filter(PartitionCopy::needsLeader).toList();
        if (due.isEmpty())
            return;
        if (isRefresh)
            refreshMs = context.nowMs() + REFRESH_MS;
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(due.stream().map(each -> each.partition().topic()).distinct()
                        .map(name -> new MetadataRequestData.MetadataRequestTopic().setName(name)).toList());
        long askedMs = context.nowMs();
        connection.send(METADATA, request, MetadataResponseData.class,
                response -> answered(due, askedMs, response));
    }

    private void answered(List<PartitionCopy> asked, long askedMs, MetadataResponseData response) {
        if (!mirror.getSourceClusterId().equals(response.clusterId())) {
            Halt halt = Halt.otherCluster(mirror.getSourceClusterId(), String.valueOf(response.clusterId()));
            asked.stream().filter(PartitionCopy::needsLeader).forEach(each -> each.halt(halt));
            failed(halt.problem());
            return;
        }
        failures = 0;
        brokers = new TreeMap<>();
        response.brokers()
                .forEach(each -> brokers.put(each.nodeId(), new SourceAddress(each.host(), each.port())));
        brokers.values().removeIf(each -> !each.isValid());
        Map<TopicPartition, MetadataResponsePartition> partitions = new HashMap<>();
        response.topics().forEach(topic -> topic.partitions()
                .forEach(each -> partitions.put(new TopicPartition(topic.name(), each.partitionIndex()),
                        each)));
        for (PartitionCopy copy : asked) {
            MetadataResponseTopic topic = response.topics().find(copy.partition().topic());
            if (topic != null && copy.isLeading())
                answered(copy, topic, partitions.get(copy.partition()), askedMs);
        }
    }

    private void answered(PartitionCopy copy, MetadataResponseTopic topic,
            @Nullable MetadataResponsePartition partition, long askedMs) {
        Errors error = Errors.forCode(topic.errorCode());
        SourceAddress leader = partition == null ? null : brokers.get(partition.leaderId());
        if (error != Errors.NONE && error != Errors.UNKNOWN_TOPIC_OR_PARTITION)
            copy.refused(error);
        else if (differ(topic.topicId(), copy.assignment().sourceTopicId()))
            copy.halt(Halt.RECREATED);
        else if (partition == null)
            copy.halt(Halt.DELETED);
        else if (leader == null)
            copy.interrupted("The partition has no leader at the source.");
        else
            onLeader.accept(copy,
                    new SourceLeader(leader, partition.leaderEpoch(), topic.topicId(), askedMs));
    }

    private static boolean differ(Uuid one, Uuid other) {
        return !one.equals(other) && !one.equals(Uuid.ZERO_UUID) && !other.equals(Uuid.ZERO_UUID);
    }

    private void failed(String problem) {
        close();
        if (failures == 0)
            LOG.warn("Mirror {}: {}", mirror.getName(), problem);
        connectMs = context.nowMs() + Backoff.doubledMs(FIRST_BACKOFF_MS, MAX_BACKOFF_MS, failures++);
        copies.stream().filter(PartitionCopy::needsLeader).forEach(each -> each.interrupted(problem));
    }

    void close() {
        if (connection != null)
            connection.close();
        connection = null;
    }
}
