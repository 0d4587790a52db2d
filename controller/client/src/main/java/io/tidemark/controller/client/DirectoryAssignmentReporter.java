package io.tidemark.controller.client;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.task.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.PartitionData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData.TopicData;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the controllers which replicas were in log directories that have failed (KIP-858), which only this broker
 * can know; the current directory of a replica that has moved; replicas with damaged batches or on full disks, and when
 * that ends; and the logs that are missing from directories that are online. Each request contains what the broker's own
 * image still lacks, so a lost request is repeated. Confined to one shard.
 */
final class DirectoryAssignmentReporter {
    /** The maximum number of replicas in one request. */
    static final int MAX_REPLICAS = 1_000;

    /** The timeout of a request, in milliseconds. */
    static final int TIMEOUT_MS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryAssignmentReporter.class);

    /** Sends a request to the active controller. */
    @FunctionalInterface
    interface Sender {
        /**
         * Sends a request.
         *
         * @param callback receives the outcome, once, after this method has returned
         */
        void send(AssignReplicasToDirsRequestData request, int timeoutMs,
                Consumer<Outcome<ByteString>> callback);
    }

    /** A replica of this broker whose directory or condition the controllers do not know. */
    private record Replica(TopicPartition partition, Uuid directory, boolean isLeader) {
        String topic() {
            return partition.topic();
        }
    }

    private static final Comparator<Replica> LEADERS_FIRST = Comparator.comparing(Replica::isLeader)
            .reversed()
            .thenComparing(Replica::topic);

    private final int brokerId;
    private final LogDirectoryStatus status;
    private final Sender sender;

    /** The directories whose partitions are all correct in the image, for the registration with that epoch. */
    private final Set<Uuid> reported = new HashSet<>();
    private long reportedInEpoch = -1;

    /** The value of {@link LogDirectoryStatus#moveCount} for which the image was last found correct. */
    private long verifiedMoves = -1;

    private boolean inFlight;

    DirectoryAssignmentReporter(int brokerId, LogDirectoryStatus status, Sender sender) {
        this.brokerId = brokerId;
        this.status = status;
        this.sender = sender;
    }

    /** Reports what the image lacks, unless a report is in flight. */
    void reportMissing(ClusterImage image, long brokerEpoch) {
        if (reportedInEpoch != brokerEpoch) {
            reported.clear();
            verifiedMoves = -1;
        }
        reportedInEpoch = brokerEpoch;
        reportLostLogs(image, brokerEpoch);
        reportMovedReplicas(image, brokerEpoch);
        for (Uuid directory : status.offline()) {
            if (inFlight)
                return;
            if (!reported.contains(directory))
                reportOffline(image, brokerEpoch, directory);
        }
    }

    /** Whether the controllers may still rely on logs that the broker has lost: it must stay fenced then. */
    boolean mustStayFenced() {
        return !status.lostLogs().isEmpty();
    }

    /** Reports lost logs for which this broker could still be elected leader, cleanly or not. */
    private void reportLostLogs(ClusterImage image, long brokerEpoch) {
        Set<TopicPartition> lost = status.lostLogs();
        BrokerImage self = image.brokers().broker(brokerId);
        if (lost.isEmpty() || self == null || self.epoch() != brokerEpoch)
            return;
        List<TopicPartition> unreported = new ArrayList<>();
        for (TopicPartition each : lost) {
            if (mustReportLoss(image, each))
                unreported.add(each);
            else
                status.forgetLostLog(each);
        }
        if (unreported.isEmpty() || inFlight)
            return;
        LOG.warn(
                "This broker is electable for {} ({} in all), but has lost records of it; reporting the"
                        + " loss to the controllers. A partition with no other replica that is known to be"
                        + " complete has no leader until you run 'tidemark elect unclean'.",
                unreported.getFirst(), unreported.size());
        DirectoryData nowhere = new DirectoryData().setId(ReplicaDirectories.LOST);
        unreported.stream().limit(MAX_REPLICAS).forEach(each -> add(image, nowhere, each));
        send(brokerEpoch, List.of(nowhere), "lost logs");
    }

    /** Also a replica that is not eligible is reported, so that an unclean election prefers the others. */
    private boolean mustReportLoss(ClusterImage image, TopicPartition partition) {
        PartitionImage known = find(image, partition);
        if (known == null || !known.replicas().contains(brokerId))
            return false;
        boolean isLastCandidate = known.replicas().stream()
                .allMatch(id -> id == brokerId || known.isLost(id));
        if (isLastCandidate && status.isShortened(partition))
            return false;
        return known.isLeaderCandidate(brokerId) || !known.isLost(brokerId);
    }

    /**
     * Reports replicas that have moved, are damaged or on a full disk, or are so no more. Checks all partitions, but
     * only after such a change or a new registration. Replicas that lead come first, since writers wait for them.
     */
    private void reportMovedReplicas(ClusterImage image, long brokerEpoch) {
        BrokerImage self = image.brokers().broker(brokerId);
        long moves = status.moveCount();
        if (inFlight || verifiedMoves == moves || self == null || self.epoch() != brokerEpoch)
            return;
        reported.clear();
        Map<Uuid, DirectoryData> outdated = new HashMap<>();
        Set<Uuid> withLittleRoom = status.withLittleRoom();
        List<Replica> replicas = new ArrayList<>();
        status.replicaDirectories().forEach((partition, directory) -> {
            PartitionImage known = find(image, partition);
            if (known == null || !known.replicas().contains(brokerId))
                return;
            Uuid recorded = known.directory(brokerId);
            Uuid now = directory;
            if (ReplicaDirectories.isRoomMark(recorded) && !ReplicaDirectories.isMark(directory))
                now = withLittleRoom.contains(directory) ? ReplicaDirectories.REFILLING
                        : ReplicaDirectories.UNMARKED;
            if (isOutdated(recorded, now))
                replicas.add(new Replica(partition, now, known.leader() == brokerId));
        });
        replicas.stream().sorted(LEADERS_FIRST).limit(MAX_REPLICAS)
                .forEach(each -> add(image,
                        outdated.computeIfAbsent(each.directory(), id -> new DirectoryData().setId(id)),
                        each.partition()));
        if (outdated.isEmpty()) {
            verifiedMoves = moves;
            return;
        }
        send(brokerEpoch, outdated.values(),
                "replicas that have moved, are damaged or are on a full disk");
    }

    private static boolean isOutdated(Uuid recorded, Uuid directory) {
        if (recorded.equals(directory) || recorded.equals(ReplicaDirectories.LOST))
            return false;
        return ReplicaDirectories.isRoomMark(directory) || directory.equals(ReplicaDirectories.DAMAGED)
                || !recorded.equals(Uuid.ZERO_UUID);
    }

    private static @Nullable PartitionImage find(ClusterImage image, TopicPartition partition) {
        TopicImage topic = image.topics().topic(partition.topic());
        return topic == null ? null : image.topics().partition(topic.id(), partition.partition());
    }

    private void send(long brokerEpoch, Collection<DirectoryData> directories, String what) {
        AssignReplicasToDirsRequestData request = new AssignReplicasToDirsRequestData().setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch);
        request.directories().addAll(directories);
        inFlight = true;
        sender.send(request, TIMEOUT_MS, outcome -> {
            inFlight = false;
            if (!(outcome instanceof Outcome.Answered))
                LOG.warn("Failed to report {} to the controllers: {}", what, outcome);
        });
    }

    private void reportOffline(ClusterImage image, long brokerEpoch, Uuid directory) {
        DirectoryData lost = new DirectoryData().setId(directory);
        List<TopicPartition> missing = status.partitions(directory).stream()
                .filter(each -> isMissing(image, each, directory)).limit(MAX_REPLICAS).toList();
        if (missing.isEmpty()) {
            reported.add(directory);
            return;
        }
        for (TopicPartition each : missing)
            add(image, lost, each);
        LOG.warn("Log directory {} has failed; reporting its {} partitions to the controllers", directory,
                missing.size());
        send(brokerEpoch, List.of(lost), "the partitions of log directory " + directory);
    }

    private boolean isMissing(ClusterImage image, TopicPartition partition, Uuid directory) {
        PartitionImage known = find(image, partition);
        return known != null && known.replicas().contains(brokerId)
                && !known.isLost(brokerId)
                && !known.directory(brokerId).equals(directory);
    }

    private static void add(ClusterImage image, DirectoryData lost, TopicPartition partition) {
        TopicImage topic = image.topics().topic(partition.topic());
        if (topic == null)
            return;
        TopicData last = lost.topics().isEmpty() ? null : lost.topics().getLast();
        if (last == null || !last.topicId().equals(topic.id())) {
            last = new TopicData().setTopicId(topic.id());
            lost.topics().add(last);
        }
        last.partitions().add(new PartitionData().setPartitionIndex(partition.partition()));
    }
}
