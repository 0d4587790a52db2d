package io.tidemark.common.admin.records;

import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.KeyLocations.Doubt;
import io.tidemark.common.admin.records.KeyLocations.KeyPartitions;
import io.tidemark.common.admin.records.PlacementReport.Outcome;
import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partitions for the records of a compacted topic. Compaction works within a partition, so a record replaces
 * or deletes its key only where the key is. The key's hash does not tell where that is: clients hash differently, and
 * adding partitions moves the hash but not the records. So this class searches for the keys.
 *
 * <ul>
 * <li>A record goes to each partition in which its key has a value.
 * <li>If there is none, it goes to the partition of the key's newest tombstone, or else by the hash.
 * <li>A record that names its partition goes only there.
 * </ul>
 *
 * <p>Owned by one thread, which it blocks.
 */
public final class KeyPlacement {
    /** The most records for one call of {@link #place}. With more keys, the leaders' filter would pass too many others. */
    public static final int MAX_RECORDS = 50_000;

    /** Whether a topic is compacted. A user who may write to a topic may lack the right to describe its configs. */
    public enum Compaction {
        ON, OFF, UNKNOWN;

        public static Compaction of(ResourceSettings topic) {
            String policy = topic.get(TopicConfig.CLEANUP_POLICY_CONFIG);
            return policy == null ? UNKNOWN : policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT) ? ON : OFF;
        }
    }

    private final int partitions;
    private final Set<Integer> leaderless;
    private final Compaction compaction;
    private final KeyLocations.Source source;
    private final PlacementReport report = new PlacementReport();
    private long placedByHash;

    KeyPlacement(int partitions, Set<Integer> leaderless, Compaction compaction, KeyLocations.Source source) {
        this.partitions = partitions;
        this.leaderless = leaderless;
        this.compaction = compaction;
        this.source = source;
    }

    /** Creates the placement for a topic; {@link SearchAllowance} says how {@code searchTime} applies. */
    public static KeyPlacement of(ClusterClient cluster, TopicDescription topic, Compaction compaction,
            Clock clock, Duration searchTime) {
        SearchAllowance allowance = new SearchAllowance(clock, searchTime);
        Set<Integer> leaderless = topic.partitions().stream()
                .filter(each -> !TopicPartitions.hasLeader(each))
                .map(TopicPartitionInfo::partition).collect(Collectors.toSet());
        return new KeyPlacement(topic.partitions().size(), leaderless, compaction, (keys, ignorable) -> {
            allowance.begin();
            if (!allowance.charge())
                return new KeyLocations(Map.of(), KeySearch.OUT_OF_TIME);
            KeyLocations locations = new KeySearch(cluster, topic, allowance::charge).run(keys, ignorable);
            allowance.charge();
            return locations;
        });
    }

    /** Whether placing a record takes a search. A tombstone that names its partition is checked. */
    public boolean needsSearch(ProducerRecord<byte[], byte[]> record) {
        if (record.key() == null || partitions == 1)
            return false;
        return record.value() == null ? compaction != Compaction.OFF
                : compaction == Compaction.ON && record.partition() == null;
    }

    /**
     * Places records with at most one search. The records of earlier calls must have been acknowledged, so that it finds
     * them.
     *
     * @return for each record, in the same order, the records to send instead
     */
    public List<List<ProducerRecord<byte[], byte[]>>> place(List<ProducerRecord<byte[], byte[]>> records) {
        if (records.size() > MAX_RECORDS)
            throw new IllegalArgumentException("more than " + MAX_RECORDS + " records");
        List<byte[]> keys = records.stream().filter(this::needsSearch).map(ProducerRecord::key).toList();
        // Loading a new topic would otherwise read it again and again, only to find each key at its hash.
        long ignorable = records.stream().anyMatch(each -> each.value() == null) ? 0 : placedByHash;
        KeyLocations locations = keys.isEmpty() ? new KeyLocations(Map.of(), null)
                : source.find(keys, ignorable);
        Map<ByteBuffer, KeyPartitions> tracked = new HashMap<>(locations.byKey());
        records.stream().filter(this::needsTracking)
                .forEach(each -> tracked.putIfAbsent(ByteBuffer.wrap(each.key()), new KeyPartitions()));
        return records.stream().map(each -> place(each, tracked, locations.doubt())).toList();
    }

    /** Whether a record depends on others of its key in the same call, or they on it, even if the key is new. */
    private boolean needsTracking(ProducerRecord<byte[], byte[]> record) {
        return record.value() == null ? needsSearch(record)
                : record.key() != null && record.partition() != null && compaction == Compaction.ON;
    }

    private List<ProducerRecord<byte[], byte[]>> place(ProducerRecord<byte[], byte[]> record,
            Map<ByteBuffer, KeyPartitions> tracked, @Nullable Doubt doubt) {
        KeyPartitions key = record.key() == null ? null : tracked.get(ByteBuffer.wrap(record.key()));
        boolean isSought = needsSearch(record);
        if (key == null)
            return List.of(isSought ? placeNewKey(record, doubt) : record);
        List<Integer> targets = record.partition() != null ? List.of(record.partition())
                : isSought ? targets(record, key, doubt != null) : List.of(byHash(record));
        if (isSought)
            note(record, key.withValue(), targets, doubt);
        placedByHash += targets.contains(byHash(record)) ? 1 : 0;
        List<ProducerRecord<byte[], byte[]>> copies = new ArrayList<>(targets.size());
        for (int each : targets) {
            key.onWritten(each, record.value() == null);
            copies.add(withPartition(record, each));
        }
        return Collections.unmodifiableList(copies);
    }

    private ProducerRecord<byte[], byte[]> placeNewKey(ProducerRecord<byte[], byte[]> update,
            @Nullable Doubt doubt) {
        if (doubt != null)
            report.add(update, doubt);
        placedByHash++;
        return withPartition(update, byHash(update));
    }

    private static ProducerRecord<byte[], byte[]> withPartition(ProducerRecord<byte[], byte[]> record,
            int partition) {
        return new ProducerRecord<>(record.topic(), partition, record.timestamp(), record.key(),
                record.value(), record.headers());
    }

    private List<Integer> targets(ProducerRecord<byte[], byte[]> record, KeyPartitions key,
            boolean isInDoubt) {
        List<Integer> targets = new ArrayList<>(key.withValue());
        // Of the partitions that the search has not covered, that of the hash is the most likely to have the key.
        // It comes last, since its leader may just have failed, and a writer may stop at the first failure.
        if (isInDoubt && record.value() == null && !targets.contains(byHash(record))
                && (targets.isEmpty() || !leaderless.contains(byHash(record))))
            targets.add(byHash(record));
        return targets.isEmpty() ? List.of(key.newest().orElse(byHash(record))) : targets;
    }

    /** The partition that Kafka's Java producer chooses. */
    private int byHash(ProducerRecord<byte[], byte[]> record) {
        return Utils.toPositive(Utils.murmur2(record.key())) % partitions;
    }

    private void note(ProducerRecord<byte[], byte[]> record, List<Integer> withValue, List<Integer> targets,
            @Nullable Doubt doubt) {
        List<Integer> missed = new ArrayList<>(withValue);
        missed.removeAll(targets);
        boolean isTombstone = record.value() == null;
        if (!missed.isEmpty())
            report.add(Outcome.MISSED, record.key(), missed);
        else if (doubt != null)
            report.add(record, doubt);
        else if (isTombstone)
            report.add(withValue.isEmpty() ? Outcome.ABSENT : Outcome.DELETED, record.key(), targets);
        else if (targets.size() > 1)
            report.add(Outcome.REPEATED, record.key(), targets);
        else if (targets.getFirst() != byHash(record))
            report.add(Outcome.MOVED, record.key(), targets);
    }

    /** What has happened to the records so far, provided that they were acknowledged. */
    public PlacementReport report() {
        return report;
    }
}
