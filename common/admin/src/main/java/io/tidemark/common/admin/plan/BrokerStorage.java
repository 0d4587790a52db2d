package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;

/**
 * The log directories of one broker.
 *
 * @param directories the directories by their path
 */
public record BrokerStorage(SortedMap<String, LogDirDescription> directories) {
    /** Reads the directories of several brokers; omits those that do not answer. */
    public static Map<Integer, BrokerStorage> read(ClusterClient client, Collection<Integer> brokers)
            throws CommandException {
        Map<Integer, BrokerStorage> storage = new HashMap<>();
        if (brokers.isEmpty())
            return storage;
        Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> answers = client.admin()
                .describeLogDirs(List.copyOf(brokers)).descriptions();
        for (Map.Entry<Integer, KafkaFuture<Map<String, LogDirDescription>>> answer : answers.entrySet())
            client.awaitUnless(RetriableException.class, answer.getValue())
                    .ifPresent(
                            found -> storage.put(answer.getKey(), new BrokerStorage(new TreeMap<>(found))));
        return storage;
    }

    /** The sizes of the replicas in bytes, without copies in another directory of the same broker. */
    public Map<TopicPartition, Long> sizes() {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        directories.values().forEach(directory -> directory.replicaInfos().forEach((partition, replica) -> {
            if (!replica.isFuture())
                sizes.put(partition, replica.size());
        }));
        return sizes;
    }

    /** The size of a replica in bytes; 0 if the broker does not have it. */
    public long size(TopicPartition partition) {
        return directories.values().stream().map(each -> each.replicaInfos().get(partition))
                .filter(each -> each != null && !each.isFuture()).mapToLong(ReplicaInfo::size).max()
                .orElse(0);
    }

    /** The bytes of all replicas, copies included. */
    public long bytes() {
        return directories.values().stream().mapToLong(BrokerStorage::bytes).sum();
    }

    /** The bytes of the replicas in a directory. */
    public static long bytes(LogDirDescription directory) {
        return directory.replicaInfos().values().stream().mapToLong(ReplicaInfo::size).sum();
    }

    /** The free bytes of the disk that has the least; empty if no directory works. */
    public OptionalLong usableBytes() {
        return directories.values().stream().filter(each -> each.usableBytes().isPresent())
                .mapToLong(each -> each.usableBytes().getAsLong()).min();
    }
}
