package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.replication.directory.KafkaLogs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/**
 * Decides which replicas may lead first. Kafka's ISR and ELR have all committed records, unless a machine has lost
 * power. Of these only the longest logs stay eligible: so their records with acks=1 are kept, and the order in which the
 * brokers start does not matter. If all of them stopped uncleanly, the controllers fall back on the last known leader,
 * which is one of them.
 */
final class FirstLeaders {
    private static final Comparator<KafkaLogs.End> BY_LENGTH = Comparator
            .comparingInt(KafkaLogs.End::lastEpoch)
            .thenComparingLong(KafkaLogs.End::endOffset);

    private record Key(int brokerId, Uuid topicId, int partition) {}

    private final TopicsImage topics;
    private final Map<Key, KafkaLogs.End> ends = new HashMap<>();

    FirstLeaders(ClusterReports reports) throws CommandException {
        topics = reports.kafka().topics();
        for (var broker : reports.brokers().entrySet()) {
            for (KafkaLogs.End end : broker.getValue().replicas()) {
                PartitionImage partition = topics.partition(end.topicId(), end.partition());
                if (partition != null && end.lastEpoch() >= partition.leaderEpoch())
                    throw new CommandException(
                            ("Broker %d has records of %s from leader epoch %d, which the controllers do"
                                    + " not know: their reports or their disks are out of date.")
                                    .formatted(broker.getKey(), name(end.topicId(), end.partition()),
                                            end.lastEpoch()));
                ends.put(new Key(broker.getKey(), end.topicId(), end.partition()), end);
            }
        }
    }

    PartitionCreated.Builder choose(PartitionCreated partition) throws CommandException {
        Uuid topicId = UuidValues.toUuid(partition.getTopicId());
        NavigableMap<KafkaLogs.End, List<Integer>> byLength = new TreeMap<>(BY_LENGTH);
        for (int id : partition.getEligibleLeaderReplicasList()) {
            KafkaLogs.End end = ends.get(new Key(id, topicId, partition.getPartition()));
            if (end != null)
                byLength.computeIfAbsent(end, _ -> new ArrayList<>()).add(id);
        }
        if (byLength.isEmpty())
            throw new CommandException("No broker has a replica of " + name(topicId, partition.getPartition())
                    + " that is in sync or eligible: " + ClusterReports.RUN_KAFKA_AGAIN);
        List<Integer> longest = byLength.lastEntry().getValue();
        return partition.toBuilder().clearEligibleLeaderReplicas().addAllEligibleLeaderReplicas(longest)
                .setLastKnownLeader(longest.getFirst());
    }

    private String name(Uuid topicId, int partition) {
        return Objects.requireNonNull(topics.topic(topicId)).name() + "-" + partition;
    }
}
