package io.tidemark.broker.group.offset;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Partitions that were added to a topic, or with which it was created.
 *
 * @param from the first new partition; 0 in a new topic
 * @param to the number of partitions afterwards
 * @param atMs the wall-clock time at which this broker learned of them
 */
public record AddedPartitions(Uuid topicId, String topic, int from, int to, long atMs) {
    /** How long an addition is remembered: three times as long as default consumers take to look for partitions. */
    static final long RECENT_MS = TimeUnit.MINUTES.toMillis(15);

    /** The most additions that a broker remembers. */
    private static final int MAX_RECENT = 10_000;

    /** Returns the additions in a change, without mirrored and undeleted topics, whose offsets come with them. */
    public static List<AddedPartitions> in(ClusterDelta delta, long nowMs) {
        List<AddedPartitions> added = new ArrayList<>();
        for (TopicDelta topic : delta.topics().values()) {
            TopicImage before = topic.before();
            TopicImage after = topic.after();
            int from = before == null ? 0 : before.partitions().size();
            if (after != null && after.partitions().size() > from
                    && !delta.after().mirrors().isReadOnly(after.id())
                    && !delta.before().deletions().isKept(after.id()))
                added.add(new AddedPartitions(after.id(), after.name(), from, after.partitions().size(),
                        nowMs));
        }
        return added;
    }

    /** Returns the additions that are still worth remembering, given all of them with the oldest first. */
    public static List<AddedPartitions> recent(List<AddedPartitions> all, long nowMs) {
        return all.stream().skip(Math.max(0, all.size() - MAX_RECENT)).filter(each -> each.isRecent(nowMs))
                .toList();
    }

    boolean isNewTopic() {
        return from == 0;
    }

    boolean isRecent(long nowMs) {
        return nowMs - atMs < RECENT_MS;
    }

    boolean contains(TopicPartition partition) {
        return partition.partition() >= from && partition.partition() < to && partition.topic().equals(topic);
    }

    Stream<TopicPartition> partitions() {
        return IntStream.range(from, to).mapToObj(each -> new TopicPartition(topic, each));
    }
}
