package io.tidemark.broker.replica;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes, for the log, which brokers have left or joined the ISRs of the partitions that one broker leads: one
 * sentence per broker, however many partitions there are. Used for one delta, on one thread.
 */
final class IsrChangeReport {
    /** The maximum number of partitions that a sentence names. */
    static final int MAX_NAMED = 5;

    private static final class Partitions {
        private final List<String> first = new ArrayList<>();
        private int count;

        void add(String name) {
            if (count++ < MAX_NAMED)
                first.add(name);
        }

        @Override
        public String toString() {
            return (count == 1 ? "1 partition" : count + " partitions") + " led here: "
                    + String.join(", ", first)
                    + (count > first.size() ? " and " + (count - first.size()) + " more" : "");
        }
    }

    private final int leader;
    private final Map<Integer, Partitions> left = new TreeMap<>();
    private final Map<Integer, Partitions> joined = new TreeMap<>();

    private IsrChangeReport(int leader) {
        this.leader = leader;
    }

    /** Returns the ISR changes of a delta as sentences; empty if there are none. */
    static List<String> of(ClusterDelta delta, int leader) {
        IsrChangeReport report = new IsrChangeReport(leader);
        for (TopicDelta topic : delta.topics().values())
            topic.changedPartitions().forEach(partition -> report.compare(topic, partition));
        List<String> sentences = new ArrayList<>();
        report.left.forEach((id, partitions) -> sentences
                .add("Broker " + id + " left the ISR of " + partitions));
        report.joined.forEach((id, partitions) -> sentences
                .add("Broker " + id + " joined the ISR of " + partitions));
        return sentences;
    }

    private void compare(TopicDelta topic, int partition) {
        PartitionImage was = topic.before(partition);
        PartitionImage is = topic.after(partition);
        if (was == null || is == null || is.leader() != leader || was.isr().equals(is.isr()))
            return;
        String name = topic.name() + "-" + partition;
        addMissing(was.isr(), is.isr(), left, name);
        addMissing(is.isr(), was.isr(), joined, name);
    }

    private static void addMissing(BrokerIds in, BrokerIds notIn, Map<Integer, Partitions> of, String name) {
        for (int i = 0; i < in.size(); i++) {
            if (!notIn.contains(in.get(i)))
                of.computeIfAbsent(in.get(i), _ -> new Partitions()).add(name);
        }
    }
}
