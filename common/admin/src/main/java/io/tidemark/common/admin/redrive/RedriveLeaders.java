package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RedriveRequest;
import io.tidemark.common.status.RedriveResult;
import io.tidemark.common.status.RedriveResult.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Passes the steps of a redrive to the leaders of their partitions. Owned by one thread. */
final class RedriveLeaders implements TargetedSender.Leaders {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** How long it waits for an election, or for the group to decide some records. */
    private static final int PATIENCE_MS = 20_000;
    private static final int MAX_PAUSE_MS = 500;

    private final ClusterClient cluster;
    private final String group;
    private final Clock clock;
    private final Map<String, TopicDescription> topics = new HashMap<>();

    RedriveLeaders(ClusterClient cluster, String group, Clock clock) {
        this.cluster = cluster;
        this.group = group;
        this.clock = clock;
    }

    @Override
    public RedriveResult take(TopicPartition partition, RedriveStep step) throws CommandException {
        NodeStatusRequest request = NodeCall.REDRIVE.request(RedriveRequest.newBuilder().setGroup(group)
                .setTopic(partition.topic()).setPartition(partition.partition()).setStep(step.number())
                .addAllOffsets(step.offsets()).build());
        long startMs = clock.monotonicMs();
        while (true) {
            RedriveResult result = ask(partition, request);
            boolean isFull = result.getOutcome() == Outcome.NO_ROOM;
            if (!isFull && result.getOutcome() != Outcome.TRY_AGAIN)
                return result;
            long waitedMs = clock.monotonicMs() - startMs;
            if (waitedMs >= PATIENCE_MS)
                throw new CommandException("It ends here: " + (isFull
                        ? "the group has too many undecided records in " + partition
                                + "; let its consumers work them off"
                        : "the leader of " + partition + " has not stored the group's state; see 'tidemark"
                                + " explain group " + ShellWord.of(group) + "'")
                        + ", then repeat the command");
            topics.remove(partition.topic());
            PollingPause.ofMillis(Math.clamp(waitedMs / 2, 1, MAX_PAUSE_MS));
        }
    }

    private RedriveResult ask(TopicPartition partition, NodeStatusRequest request) throws CommandException {
        TopicDescription topic = topics.get(partition.topic());
        if (topic == null) {
            topic = cluster.topic(partition.topic());
            topics.put(partition.topic(), topic);
        }
        Node leader = topic.partitions().stream()
                .filter(each -> each.partition() == partition.partition() && TopicPartitions.hasLeader(each))
                .map(TopicPartitionInfo::leader).findFirst().orElse(null);
        NodeStatusResult response = leader == null ? null
                : cluster.nodeStatusClient().ask(List.of(leader), request, TIMEOUT).get(leader);
        if (response == null || response instanceof NodeStatusResult.NotAnswered)
            return RedriveResult.getDefaultInstance();
        return NodeCall.REDRIVE.resultIn(response.part(CallPart.class))
                .orElse(RedriveResult.newBuilder().setOutcome(Outcome.EARLIER_RELEASE).build());
    }
}
