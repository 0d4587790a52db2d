package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.KnownGroup.Consumers;
import io.tidemark.common.admin.groups.KnownGroup.Share;
import io.tidemark.common.admin.groups.KnownGroup.Streams;
import io.tidemark.common.admin.groups.StreamsTopics;
import io.tidemark.common.admin.health.ObservedGroup;
import io.tidemark.common.admin.health.ObservedGroup.OpenTransaction;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads a group whose members commit offsets, and watches for a while whether it makes progress. */
public final class GroupReader {
    /** Longer than the five seconds after which consumers commit by default. */
    private static final long WATCH_MS = 6_000;
    /** Longer than the 30 seconds after which Kafka Streams commits by default. */
    private static final long WATCH_STREAMS_MS = 32_000;

    private static final long PAUSE_MS = 500;

    private record Sample(ConsumerGroupDescription group, Map<TopicPartition, Long> committed) {
        boolean isRebalancing() {
            return switch (group.groupState()) {
                case PREPARING_REBALANCE, COMPLETING_REBALANCE, ASSIGNING, RECONCILING -> true;
                default -> false;
            };
        }
    }

    /** The last sample, and whether all samples were taken during a rebalance. */
    private record Watched(Sample last, boolean isRebalancing, long watchedMs) {}

    private final ClusterClient clusterClient;
    private final Clock clock;

    public GroupReader(ClusterClient clusterClient, Clock clock) {
        this.clusterClient = clusterClient;
        this.clock = clock;
    }

    /** Reads the group; takes some seconds if it is rebalancing, or if records wait that no member seems to read. */
    public ObservedGroup read(String groupId, Consumer<String> progress) throws CommandException {
        Sample first = sample(groupId);
        if (first.group().groupState() == GroupState.DEAD && first.committed().isEmpty())
            throw KnownGroup.missing(groupId);
        TreeSet<TopicPartition> partitions = new TreeSet<>(TopicPartitions.BY_NAME);
        partitions.addAll(first.committed().keySet());
        partitions.addAll(KnownGroup.assignees(first.group()).keySet());
        LogOffsets log = new LogOffsets(clusterClient);
        Map<TopicPartition, Long> starts = log.available(partitions, OffsetSpec.earliest()).offsets();
        Map<TopicPartition, Long> ends = log.available(starts.keySet(), OffsetSpec.latest()).offsets();
        Watched watched = watch(groupId, first, ends, progress);
        Sample last = watched.last();
        Map<TopicPartition, OpenTransaction> transactions = new TransactionReader(clusterClient.admin(),
                clock)
                .read(ends.keySet());
        return new ObservedGroup(groupId, last.group().groupState().toString(), watched.isRebalancing(),
                last.group().members().size(),
                partitions.stream().map(each -> new ObservedGroup.Progress(each.topic(), each.partition(),
                        last.committed().get(each), starts.get(each), ends.get(each), member(last, each),
                        hasMoved(first, last, each), transactions.get(each))).toList(),
                watched.watchedMs());
    }

    /** Reads the group again and again, until all its members have made progress or the time is over. */
    private Watched watch(String groupId, Sample first, Map<TopicPartition, Long> ends,
            Consumer<String> progress)
            throws CommandException {
        long startNanos = clock.monotonicNanos();
        long longestMs = first.group().type() == GroupType.STREAMS ? WATCH_STREAMS_MS : WATCH_MS;
        Sample last = first;
        boolean isRebalancing = first.isRebalancing();
        while (!first.group().members().isEmpty() && elapsedMs(startNanos) < longestMs
                && (isRebalancing || isWaiting(first, last, ends))) {
            progress.accept("Watching whether group " + groupId + " makes progress, for up to "
                    + TimeUnit.MILLISECONDS.toSeconds(longestMs) + " s");
            PollingPause.ofMillis(PAUSE_MS);
            last = sample(groupId);
            isRebalancing &= last.isRebalancing();
        }
        return new Watched(last, isRebalancing, elapsedMs(startNanos));
    }

    private long elapsedMs(long startNanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - startNanos);
    }

    private static boolean isWaiting(Sample first, Sample last, Map<TopicPartition, Long> ends) {
        return KnownGroup.assignees(last.group()).keySet().stream().anyMatch(each -> {
            Long committed = last.committed().get(each);
            Long end = ends.get(each);
            return !hasMoved(first, last, each) && end != null && (committed == null ? 0 : committed) < end;
        });
    }

    private static boolean hasMoved(Sample first, Sample last, TopicPartition partition) {
        return !Objects.equals(first.committed().get(partition), last.committed().get(partition));
    }

    private static @Nullable String member(Sample sample, TopicPartition partition) {
        MemberDescription member = KnownGroup.assignees(sample.group()).get(partition);
        return member == null ? null : member.consumerId() + " at " + member.host().replaceFirst("^/", "");
    }

    private Sample sample(String groupId) throws CommandException {
        int timeoutMs = ClusterReader.RESPONSE_TIMEOUT_MS;
        KnownGroup known = KnownGroup.find(clusterClient, groupId, timeoutMs)
                .orElseThrow(() -> KnownGroup.missing(groupId));
        ConsumerGroupDescription group = switch (known) {
            case Consumers(var consumers) -> consumers;
            case Streams(var streams) -> StreamsTopics.read(clusterClient, streams, timeoutMs)
                    .asConsumers(streams);
            case Share _ -> throw new CommandException("Group '" + groupId + "' is a share group now");
        };
        return new Sample(group, committed(clusterClient, groupId));
    }

    /** The committed offsets of a group; none if it does not exist. */
    private static Map<TopicPartition, Long> committed(ClusterClient clusterClient, String groupId)
            throws CommandException {
        Map<TopicPartition, Long> committed = new HashMap<>();
        GroupOffsets.await(clusterClient, clusterClient.admin().listConsumerGroupOffsets(groupId,
                new ListConsumerGroupOffsetsOptions().timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS)))
                .forEach((partition, offset) -> committed.put(partition, offset.offset()));
        return committed;
    }
}
