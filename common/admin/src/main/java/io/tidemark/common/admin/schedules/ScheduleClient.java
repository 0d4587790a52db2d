package io.tidemark.common.admin.schedules;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScheduleListing;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.common.status.SchedulesPart;
import io.tidemark.common.status.SchedulesRequest;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Asks the leaders of one topic for its pending schedules. They list those whose targets the user may read or write. */
public final class ScheduleClient {
    /** The most schedules that a leader lists. */
    public static final int MAX_LISTED = 1_000;

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final int RETRY_PAUSE_MS = 100;
    /** For how long partitions are asked again, or a read may make no progress. That covers a failover. */
    private static final int PATIENCE_MS = 5_000;
    /** The same for {@link #resume}: longer than a failover, and than the default timeout of a transaction. */
    private static final int RESUME_PATIENCE_MS = 75_000;
    private static final String TRANSACTIONAL_ID_PREFIX = "tidemark-resume-";

    /** Decides whether a search of some targets for deliveries can be trusted. */
    @FunctionalInterface
    public interface TargetCheck {
        /** Fails if one of them may still get deliveries that were made elsewhere, or before its deletion. */
        void require(Set<String> targets) throws CommandException;
    }

    private final ClusterClient cluster;
    private final Clock clock;
    private TopicDescription topic;
    /** Exists only during {@link #resume}, from its first tombstone on. */
    private @Nullable Producer<byte[], byte[]> transactional;

    private ScheduleClient(ClusterClient cluster, Clock clock, TopicDescription topic) {
        this.cluster = cluster;
        this.clock = clock;
        this.topic = topic;
    }

    /** Fails if the topic does not exist, or is known to have no schedules. */
    public static ScheduleClient open(ClusterClient cluster, String topic, Clock clock)
            throws CommandException {
        TopicDescription description = cluster.topic(topic);
        ScheduleTopics.refuseOrdinary(topic, ResourceSettings.ofTopicIfPermitted(cluster, topic));
        return new ScheduleClient(cluster, clock, description);
    }

    public ScheduleOverview earliest(int limit) throws CommandException {
        return ask(IntStream.range(0, topic.partitions().size()).boxed().toList(),
                SchedulesRequest.newBuilder().setLimit(limit));
    }

    /** Lists no schedules, but counts those for some targets too. */
    ScheduleOverview count(Collection<String> targets) throws CommandException {
        return ask(IntStream.range(0, topic.partitions().size()).boxed().toList(),
                SchedulesRequest.newBuilder().addAllCountedTargets(targets));
    }

    /** Returns the id of the pending schedule that the tools show as this text, or else the text's own bytes. */
    public byte[] idOf(String typed) throws CommandException {
        return new ScheduleIdSearch(this, cluster, topic, clock).resolve(typed);
    }

    /** Returns the schedule with an id if it is pending, and the counts of its partition alone. */
    public ScheduleOverview withId(byte[] id) throws CommandException {
        ScheduleOverview found = ask(List.of(partitionOf(id).partition()),
                SchedulesRequest.newBuilder().setLimit(1).setKey(ByteString.copyFrom(id)));
        if (found.schedulers().stream().anyMatch(SchedulerStatus::getHidesSchedules))
            throw new CommandException(
                    "A schedule with this id is pending, but you may neither read nor write its target");
        return found;
    }

    /** Returns the schedule with an id if it is pending, and fails if that is unknown. */
    public Optional<ScheduleLine> find(byte[] id) throws CommandException {
        ScheduleOverview found = withId(id);
        if (!found.unanswered().isEmpty())
            throw new CommandException(found.warnings().getFirst());
        return found.earliest().stream().findFirst();
    }

    /**
     * Cancels the schedule with an id if it is pending, which also needs the right to write to the topic and the target. A
     * delivery begins with a tombstone of its own, and the order of the log decides. So the cancellation has won if no other
     * tombstone of the id precedes its own. For a user who may not read the log, the time of the schedule decides.
     */
    public CancelOutcome cancel(byte[] id) throws CommandException {
        TopicPartition partition = partitionOf(id);
        // No delivery that is unfinished now has its tombstone below this offset.
        long stableOffset = cluster.await(cluster.admin().listOffsets(Map.of(partition, OffsetSpec.latest()),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).partitionResult(partition)).offset();
        ScheduleLine pending = find(id).orElse(null);
        if (pending == null)
            return CancelOutcome.NOT_PENDING;
        long fromOffset = Math.max(stableOffset, pending.offset());
        long ownOffset = writeTombstone(partition, id);
        boolean isFirst = ownOffset <= fromOffset || hasNoTombstone(partition, id, fromOffset, ownOffset)
                .orElseGet(() -> isBefore(pending.dueMs(), id));
        return isFirst ? CancelOutcome.CANCELLED : CancelOutcome.UNCERTAIN;
    }

    /** A repeated tombstone does no harm. An idempotent producer would hide the right that a user lacks. */
    private long writeTombstone(TopicPartition partition, byte[] id) throws CommandException {
        cluster.topic(partition.topic(), AclOperation.WRITE);
        try (Producer<byte[], byte[]> producer = cluster.producer(
                Map.of(ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false),
                Map.of())) {
            return producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), id, null))
                    .get().offset();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException cause)
                throw new CommandException(
                        "The cancellation was not acknowledged, but may have been written: "
                                + cause.getMessage(),
                        cause);
            if (e.getCause() instanceof TopicAuthorizationException cause)
                throw new CommandException("Cancelling a schedule needs Write on " + partition.topic()
                        + " and on the schedule's target", cause);
            throw cluster.failure(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    /** Returns nothing if the range cannot be read. */
    private Optional<Boolean> hasNoTombstone(TopicPartition partition, byte[] id, long fromOffset,
            long endOffset) {
        try (Consumer<byte[], byte[]> consumer = cluster
                .consumer(RangeReader.settings(IsolationLevel.READ_UNCOMMITTED, "none"), Map.of())) {
            return Optional.of(
                    new RangeReader(consumer, clock, PATIENCE_MS).allMatch(Map.of(partition, fromOffset),
                            Map.of(partition, endOffset),
                            each -> each.value() != null || !Arrays.equals(id, each.key())));
        } catch (CommandException | KafkaException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns whether a time is known to lie ahead, by the clock of the leader that has an id. */
    private boolean isBefore(long dueMs, byte[] id) {
        try {
            return withId(id).schedulers().stream()
                    .anyMatch(each -> each.getNowMs() > 0 && each.getNowMs() < dueMs);
        } catch (CommandException unknown) {
            return false;
        }
    }

    /**
     * Lifts the pause, which also needs the rights to alter the topic's configs, and to read it and the targets.
     *
     * @return how many of the pending schedules their targets already had
     */
    public long resume(boolean isDryRun, TargetCheck targetCheck) throws CommandException {
        cluster.topic(topic.name(), AclOperation.READ);
        ScheduleOverview overview = earliest(0);
        if (!overview.unanswered().isEmpty())
            throw new CommandException("Nothing was resumed. " + overview.warnings().getFirst());
        // A user who may not lift the pause must fail before any schedule is ended.
        setUnpaused(true);
        boolean isPaused = overview.schedulers().stream().anyMatch(SchedulerStatus::getPaused);
        long repeated = isPaused ? endRepeated(isDryRun, targetCheck) : 0;
        setUnpaused(isDryRun);
        return repeated;
    }

    /** Ends the {@link RepeatedSchedules}, or only counts them in a dry run. */
    private long endRepeated(boolean isDryRun, TargetCheck targetCheck) throws CommandException {
        try (Consumer<byte[], byte[]> committed = consumer(IsolationLevel.READ_COMMITTED);
                Consumer<byte[], byte[]> uncommitted = consumer(IsolationLevel.READ_UNCOMMITTED)) {
            return new RepeatedSchedules(topic.name(), new RangeReader(committed, clock, RESUME_PATIENCE_MS),
                    new RangeReader(uncommitted, clock, RESUME_PATIENCE_MS), targetCheck,
                    isDryRun ? null : this::transactionalProducer, RepeatedSchedules.MAX_BYTES).end();
        } catch (KafkaException e) {
            throw cluster.failure(e);
        } finally {
            if (transactional != null)
                transactional.close();
            transactional = null;
        }
    }

    private Consumer<byte[], byte[]> consumer(IsolationLevel isolation) throws CommandException {
        return cluster.consumer(RangeReader.settings(isolation, "earliest"), Map.of());
    }

    private Producer<byte[], byte[]> transactionalProducer() throws CommandException {
        if (transactional == null) {
            transactional = cluster.producer(
                    Map.of(ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true,
                            ProducerConfig.TRANSACTIONAL_ID_CONFIG, TRANSACTIONAL_ID_PREFIX + topic.name()),
                    Map.of());
            transactional.initTransactions();
        }
        return transactional;
    }

    private void setUnpaused(boolean onlyValidates) throws CommandException {
        cluster.alterConfigs(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                Map.of(ScheduleTopics.PAUSE, "false"), List.of(), onlyValidates);
    }

    private TopicPartition partitionOf(byte[] id) {
        return new TopicPartition(topic.name(), ScheduleTopics.partitionOf(id, topic.partitions().size()));
    }

    private ScheduleOverview ask(List<Integer> partitions, SchedulesRequest.Builder request)
            throws CommandException {
        ScheduleOverview overview = new ScheduleOverview(topic.name(), new ArrayList<>(), new ArrayList<>(),
                new TreeMap<>(), new TreeMap<>());
        request.setTopic(topic.name());
        askEach(partitions, request, overview);
        long deadlineMs = clock.monotonicMs() + PATIENCE_MS;
        while (!overview.unanswered().isEmpty() && clock.monotonicMs() < deadlineMs) {
            PollingPause.ofMillis(RETRY_PAUSE_MS);
            topic = cluster.topic(topic.name());
            List<Integer> again = List.copyOf(overview.unanswered().keySet());
            overview.unanswered().clear();
            askEach(again, request, overview);
        }
        overview.schedulers().sort(Comparator.comparingInt(SchedulerStatus::getPartition));
        return overview;
    }

    /** A request names one partition, so the leaders are asked in rounds. One that is silent is left out of the rest. */
    private void askEach(List<Integer> partitions, SchedulesRequest.Builder request,
            ScheduleOverview overview) throws CommandException {
        Map<Node, Deque<Integer>> unasked = byLeader(partitions, overview);
        while (!unasked.isEmpty()) {
            Map<Node, NodeStatusRequest> round = new HashMap<>();
            unasked.forEach((leader, left) -> round.put(leader,
                    NodeStatusRequest.newBuilder().setSchedules(request.setPartition(left.getFirst()))
                            .build()));
            cluster.nodeStatusClient().ask(round, RESPONSE_TIMEOUT).forEach((leader, result) -> {
                Deque<Integer> left = Objects.requireNonNull(unasked.get(leader));
                SchedulesPart part = result.part(SchedulesPart.class);
                if (part.hasScheduleListing()) {
                    add(left.removeFirst(), part.getScheduleListing(), request.getCountedTargetsList(),
                            overview);
                } else {
                    left.forEach(each -> overview.unanswered().put(each,
                            "broker " + leader.id() + " has not answered: "
                                    + (result instanceof NotAnswered silence ? silence.detail()
                                            : "it is overloaded, or not Tidemark")));
                    left.clear();
                }
            });
            unasked.values().removeIf(Deque::isEmpty);
            List<ScheduleLine> lines = overview.earliest();
            lines.sort(ScheduleLine.EARLIEST_FIRST);
            lines.subList(Math.min(lines.size(), request.getLimit()), lines.size()).clear();
        }
    }

    private Map<Node, Deque<Integer>> byLeader(List<Integer> partitions, ScheduleOverview overview) {
        Map<TopicPartition, TopicPartitionInfo> described = TopicPartitions.byId(List.of(topic));
        Map<Node, Deque<Integer>> byLeader = new HashMap<>();
        for (int each : partitions) {
            TopicPartitionInfo partition = described.get(new TopicPartition(topic.name(), each));
            if (partition != null && TopicPartitions.hasLeader(partition))
                byLeader.computeIfAbsent(partition.leader(), _ -> new ArrayDeque<>()).add(each);
            else
                overview.unanswered().put(each, "there is no leader");
        }
        return byLeader;
    }

    private static void add(int partition, ScheduleListing listing, List<String> targets,
            ScheduleOverview overview) {
        Errors error = Errors.forCode((short) listing.getErrorCode());
        if (error == Errors.NONE) {
            overview.schedulers().add(listing.getStatus());
            for (int i = 0; i < Math.min(targets.size(), listing.getPendingByTargetCount()); i++)
                overview.pendingByTarget().merge(targets.get(i), listing.getPendingByTarget(i), Long::sum);
            listing.getSchedulesList()
                    .forEach(each -> overview.earliest().add(ScheduleLine.of(partition, each)));
            return;
        }
        overview.unanswered().put(partition, switch (error) {
            case COORDINATOR_LOAD_IN_PROGRESS -> "the leader is still loading them, or is busy";
            case NOT_LEADER_OR_FOLLOWER ->
                "the leader runs no scheduler: the topic is a read-only copy, has no scheduler.enable, or is changing its leader";
            default -> "the leader has responded with " + error;
        });
    }
}
