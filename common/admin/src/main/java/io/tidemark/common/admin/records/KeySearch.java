package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.AvailableOffsets;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.KeyLocations.Doubt;
import io.tidemark.common.admin.records.KeyLocations.KeyPartitions;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.status.KeyBloomFilter;
import io.tidemark.common.status.ScanFilter;
import io.tidemark.common.status.ScanRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a topic, newest records first, that finds the last record of some keys in each partition. The leaders
 * filter the records, so little more than those of the keys crosses the network.
 */
final class KeySearch {
    static final Doubt OUT_OF_TIME = new Doubt("the search has run out of time", true);

    private static final int MATCHES_PER_STEP = 5_000;

    private final ClusterClient cluster;
    private final TopicDescription topic;
    private final BooleanSupplier hasTime;
    private final Set<ByteBuffer> sought = new HashSet<>();
    private final Map<ByteBuffer, KeyPartitions> found = new HashMap<>();
    private final Map<Integer, Integer> keysFoundByPartition = new HashMap<>();
    private @Nullable Doubt doubt;

    /** {@code hasTime} is called before each step. */
    KeySearch(ClusterClient cluster, TopicDescription topic, BooleanSupplier hasTime) {
        this.cluster = cluster;
        this.topic = topic;
        this.hasTime = hasTime;
    }

    /** Searches, as {@link KeyLocations.Source#find} does. */
    KeyLocations run(List<byte[]> keys, long ignorable) {
        try {
            scanAll(keys, ignorable);
        } catch (CommandException e) {
            doubt = switch (e.getCause()) {
                case UnsupportedVersionException _ ->
                    new Doubt("a broker cannot search, since it is not Tidemark",
                            false);
                case null, default -> new Doubt(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""),
                        !(e.getCause() instanceof AuthorizationException));
            };
        }
        return new KeyLocations(found, doubt);
    }

    private void scanAll(List<byte[]> keys, long ignorable) throws CommandException {
        LogOffsets offsets = new LogOffsets(cluster);
        AvailableOffsets starts = offsets.available(TopicPartitions.of(topic), OffsetSpec.earliest());
        String unavailable = starts.problem();
        if (unavailable != null)
            doubt = new Doubt(unavailable, true);
        Set<TopicPartition> partitions = starts.offsets().keySet();
        Map<TopicPartition, Long> stable = new LogOffsets(cluster, IsolationLevel.READ_COMMITTED)
                .latest(partitions);
        Map<TopicPartition, Long> ends = offsets.latest(partitions);
        if (ends.values().stream().mapToLong(Long::longValue).sum() == ignorable)
            return;
        keys.forEach(each -> sought.add(ByteBuffer.wrap(each)));
        scan(backwards(ends, stable), false);
        scan(backwards(stable, starts.offsets()), true);
    }

    private SearchCursor backwards(Map<TopicPartition, Long> ends, Map<TopicPartition, Long> starts) {
        List<Span> spans = new ArrayList<>();
        ends.forEach((partition, end) -> spans.add(Span.of(partition.partition(), end,
                Math.min(end, Objects.requireNonNull(starts.get(partition))))));
        return new SearchCursor(topic.topicId(), spans, 0);
    }

    /** Beyond the last stable offset a tombstone may still be aborted, so only values count there. */
    private void scan(SearchCursor range, boolean isStable) throws CommandException {
        TopicSearch search = new TopicSearch(cluster, request(isStable), range,
                skipped -> doubt = new Doubt(skipped, true));
        while (search.cursor().left() > 0) {
            if (!hasTime.getAsBoolean()) {
                doubt = search.obstacles().stream().findFirst().map(each -> new Doubt(each, true))
                        .orElse(OUT_OF_TIME);
                return;
            }
            for (ConsumerRecord<byte[], byte[]> match : search.next(MATCHES_PER_STEP, false)) {
                if ((isStable || match.value() != null) && completesPartition(match))
                    search.drop(match.partition());
            }
        }
    }

    private ScanRequest request(boolean isStable) {
        int longestKey = sought.stream().mapToInt(ByteBuffer::remaining).max().orElse(0);
        return ScanRequest.newBuilder().setTopic(topic.name()).setReadCommitted(isStable)
                .setFilter(ScanFilter.newBuilder()
                        .setKeyBloomFilter(KeyBloomFilter.of(sought).toBytes()))
                // With one more byte, a longer key that was cut differs from all that are sought.
                .setPreviewBytes(longestKey + 1).build();
    }

    /** Notes a match; returns whether all keys are now found in its partition. */
    private boolean completesPartition(ConsumerRecord<byte[], byte[]> match) {
        ByteBuffer key = match.key() == null ? null : ByteBuffer.wrap(match.key());
        if (key == null || !sought.contains(key))
            return false;
        return found.computeIfAbsent(key, _ -> new KeyPartitions())
                .onFound(match.partition(), match.timestamp(), match.value() == null)
                && keysFoundByPartition.merge(match.partition(), 1, Integer::sum) == sought.size();
    }
}
