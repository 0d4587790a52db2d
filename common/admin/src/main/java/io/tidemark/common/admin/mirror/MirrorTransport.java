package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The brokers and the time, as the commands for mirrors use them. Tests replace it. */
public interface MirrorTransport {
    Collection<Node> brokers() throws CommandException;

    Map<Node, NodeStatusResult> ask(Collection<Node> brokers, NodeStatusRequest request, Duration timeout)
            throws CommandException;

    /** Returns the epochs in which the leaders serve these partitions. */
    Map<TopicPartition, Integer> leaderEpochs(Set<TopicPartition> partitions) throws CommandException;

    Set<String> topicNames() throws CommandException;

    /** Returns those of the topics that have schedules, and for each whether it is paused. */
    Map<String, Boolean> scheduleTopics(Collection<String> topics) throws CommandException;

    long monotonicMs();

    void pause(long ms) throws CommandException;

    /** Uses a running cluster and the system's clock. */
    record Connected(ClusterClient cluster) implements MirrorTransport {
        @Override
        public Collection<Node> brokers() throws CommandException {
            return cluster.brokers();
        }

        @Override
        public Map<Node, NodeStatusResult> ask(Collection<Node> brokers, NodeStatusRequest request,
                Duration timeout) throws CommandException {
            return cluster.nodeStatusClient().ask(brokers, request, timeout);
        }

        @Override
        public Map<TopicPartition, Integer> leaderEpochs(Set<TopicPartition> partitions)
                throws CommandException {
            Map<TopicPartition, OffsetSpec> ends = partitions.stream()
                    .collect(Collectors.toMap(each -> each, _ -> OffsetSpec.latest()));
            return cluster.await(cluster.admin().listOffsets(ends).all()).entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey,
                            each -> each.getValue().leaderEpoch().orElse(-1)));
        }

        @Override
        public Set<String> topicNames() throws CommandException {
            return cluster.topicNames(false);
        }

        @Override
        public Map<String, Boolean> scheduleTopics(Collection<String> topics) throws CommandException {
            return ScheduleTopics.among(cluster, topics);
        }

        @Override
        public long monotonicMs() {
            return SystemClock.INSTANCE.monotonicMs();
        }

        @Override
        public void pause(long ms) throws CommandException {
            PollingPause.ofMillis(ms);
        }
    }
}
