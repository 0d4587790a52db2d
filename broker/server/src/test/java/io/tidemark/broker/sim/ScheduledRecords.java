package io.tidemark.broker.sim;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.InvalidRecord;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.scheduler.HostedSchedulers;
import io.tidemark.broker.scheduler.ScheduleAdmission;
import io.tidemark.broker.scheduler.SchedulerContext;
import io.tidemark.broker.scheduler.SchedulerContext.LaneResources;
import io.tidemark.broker.scheduler.WriterRights;
import io.tidemark.broker.sim.ScheduleHistory.LoggedRecord;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.port.Clock;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A workload of schedules. Their topic is compacted meanwhile, the clocks of brokers jump ahead, and one of the two targets
 * refuses some or all records from time to time. It checks that:
 *
 * <ul>
 * <li>no record appears in a target before it is due, not even an aborted one;
 * <li>none is committed twice, or for a schedule that was aborted;
 * <li>if no node fails, none appears twice for a reader with {@code read_uncommitted} either;
 * <li>none is committed if a later record of its key was stored before the delivery, or acknowledged before it was due;
 * <li>no copy of a refused schedule follows a later record of its key;
 * <li>the last schedule of each key is delivered in the end if it is due, and otherwise is still there.
 * </ul>
 */
public final class ScheduledRecords implements Workload {
    static final String SOURCE = "s";
    static final String TARGET = "t";
    static final String PICKY_TARGET = "u";
    private static final int TRANSACTION_TIMEOUT_MS = 2_000;
    private static final int PRODUCT_TRANSACTION_TIMEOUT_MS = 30_000;
    private static final int COMPARED_AFTER_MS = 1_000;
    private static final int MAX_TOGGLE_MS = 1_500;
    /** After the clients have stopped, all schedules are due within this time, except those of the next day. */
    private static final long ALL_DUE_MS = 10_000;

    /** What disturbs the deliveries. */
    enum Disturbance {
        /** Nodes fail, and a target refuses records. */
        FAILURES,
        /** Leaders move in an orderly way, and connections time out. */
        MOVES,
        /** A target refuses records. */
        REFUSALS
    }

    private final Disturbance disturbance;
    private final Map<ClusterBroker.Incarnation, Supplier<CompletableFuture<Void>>> drains = new HashMap<>();
    private final Map<ClusterBroker.Incarnation, TransactionServer> servers = new WeakHashMap<>();
    private final Map<ClusterBroker.Incarnation, MemoryBudget> budgets = new WeakHashMap<>();
    private final Map<SimulatedPartition, ScheduleHistory> histories = new HashMap<>();
    private final Map<SimulatedPartition, PartitionLog> leaderLogs = new HashMap<>();
    private final List<ScheduleWriter> writers = new ArrayList<>();
    private final Set<Long> clientIds = new HashSet<>(Set.of(-1L));
    private final WrittenMarkers markers = new WrittenMarkers();
    private @Nullable ClusterWorld world;
    private long producerIds = 1_000;
    private long stoppedMs = Long.MAX_VALUE;
    private int delivered;
    private int withdrawn;

    ScheduledRecords(Disturbance disturbance) {
        this.disturbance = disturbance;
    }

    /** Runs a seed. Throws if a promise is broken. */
    public static final class Runner implements LongConsumer {
        @Override
        public void accept(long seed) {
            new ClusterWorld(seed, new ScheduledRecords(Disturbance.FAILURES)).run();
        }
    }

    /** As {@link Runner}, while leaders move and no node fails. */
    public static final class MovesRunner implements LongConsumer {
        @Override
        public void accept(long seed) {
            ScheduledRecords records = new ScheduledRecords(Disturbance.MOVES);
            new ClusterWorld(seed, records).runWithoutFailures(records::drain);
        }
    }

    private CompletableFuture<Void> drain(ClusterBroker.Incarnation incarnation) {
        return Objects.requireNonNull(drains.remove(incarnation)).get();
    }

    @Override
    public boolean hasDefaultTiming() {
        return disturbance != Disturbance.FAILURES;
    }

    @Override
    public List<String> topics() {
        return List.of(SOURCE, TARGET, PICKY_TARGET, Topic.TRANSACTION_STATE_TOPIC_NAME);
    }

    @Override
    public boolean losesRecords() {
        return false;
    }

    @Override
    public Map<String, String> ownSettings(String topic) {
        return !topic.equals(SOURCE) ? Map.of()
                : Map.of("scheduler.enable", "true", "cleanup.policy", "compact", "min.cleanable.dirty.ratio",
                        "0",
                        "min.compaction.lag.ms", "200");
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        ClusterWorld in = incarnation.broker().world;
        MemoryBudget budget = MemoryBudget.unlimited();
        budgets.put(incarnation, budget);
        NodeConfig config = in.configOf(incarnation.broker().id);
        WriterRights writers = new WriterRights(
                Authorization.of(config, incarnation.images, in.scheduler.clock()),
                incarnation.images, config.listeners());
        servers.put(incarnation, new TransactionServer(incarnation, io, () -> ++producerIds, markers,
                (_, _) -> new OddValuesOnly(), peers -> {
                    HostedSchedulers schedulers = new HostedSchedulers(
                            new SchedulerContext(incarnation.images,
                                    new JumpingClock(in.scheduler.clock(),
                                            in.scheduler.clock().monotonicMs() + COMPARED_AFTER_MS),
                                    in.random.fork("scheduler of " + incarnation), io,
                                    budget, () -> {},
                                    hasDefaultTiming() ? PRODUCT_TRANSACTION_TIMEOUT_MS
                                            : TRANSACTION_TIMEOUT_MS,
                                    writers,
                                    new LaneResources(peers.get(), 2),
                                    new LaneResources(peers.get(), 1)),
                            incarnation.replicas);
                    if (disturbance == Disturbance.MOVES)
                        drains.put(incarnation, schedulers::drain);
                    return new ScheduleAdmission(schedulers, _ -> _ -> true, (_, _) -> new OddValuesOnly());
                }));
    }

    /**
     * The machine's clock is an hour ahead in every other second. Most nodes have the right time, which a process learns at
     * {@code comparedMs}.
     */
    private record JumpingClock(Clock right, long comparedMs) implements Clock {
        @Override
        public boolean isAgreed() {
            return right.monotonicMs() >= comparedMs;
        }

        @Override
        public long wallMs() {
            return right.wallMs() + (right.wallMs() / 1_000 % 2) * 3_600_000;
        }

        @Override
        public long agreedMs() {
            return isAgreed() ? right.wallMs() : wallMs();
        }

        @Override
        public long monotonicNanos() {
            return right.monotonicNanos();
        }
    }

    /** Stands in for the validation of schemas. */
    private static final class OddValuesOnly implements SchemaValidation.Inspection {
        private final List<InvalidRecord> invalid = new ArrayList<>();
        private int index;

        @Override
        public void field(Kind kind, ByteBuffer bytes, int at, long length) {
            if (kind == Kind.VALUE && bytes.getInt(at) % 2 == 0)
                invalid.add(new InvalidRecord(index, Errors.INVALID_RECORD, "The value is even."));
        }

        @Override
        public void endRecord() {
            index++;
        }

        @Override
        public CompletableFuture<Optional<Invalid>> finish(ByteBuffer batch) {
            return CompletableFuture.completedFuture(
                    invalid.isEmpty() ? Optional.empty()
                            : Optional.of(new Invalid(Errors.INVALID_RECORD, null, invalid)));
        }
    }

    // ---- the clients

    @Override
    public void begin(ClusterWorld in) {
        world = in;
        for (SimulatedPartition each : partitions(SOURCE)) {
            writers.add(new ScheduleWriter(in, this, each, false));
            writers.add(new ScheduleWriter(in, this, each, true));
        }
        if (disturbance != Disturbance.MOVES)
            changePickyTarget(in.random.fork("picky target"));
    }

    private void changePickyTarget(SeededRandomness random) {
        boolean isOver = stoppedMs < Long.MAX_VALUE;
        world().controller.commit(List.of(Events.config(ConfigResourceType.TOPIC, PICKY_TARGET,
                Map.of("confluent.value.schema.validation", Boolean.toString(!isOver && random.oneIn(3)),
                        "max.message.bytes",
                        !isOver && random.oneIn(6) ? "100" : random.oneIn(2) ? "500" : "100000"))));
        if (!isOver)
            world().controller.shard().schedule(random.nextInt(MAX_TOGGLE_MS),
                    () -> changePickyTarget(random));
    }

    @Override
    public void stop() {
        stoppedMs = world().scheduler.clock().wallMs();
        writers.forEach(ScheduleWriter::stop);
    }

    private ClusterWorld world() {
        return Objects.requireNonNull(world);
    }

    private List<SimulatedPartition> partitions(String topic) {
        return world().partitions.stream().filter(each -> each.id().topic().equals(topic)).toList();
    }

    SimulatedPartition coordinatorOf(String transactionalId) {
        List<SimulatedPartition> all = partitions(Topic.TRANSACTION_STATE_TOPIC_NAME);
        return all.get(TopicsImage.partitionOf(transactionalId, all.size()));
    }

    TransactionServer serverOf(ClusterBroker.Incarnation incarnation) {
        return Objects.requireNonNull(servers.get(incarnation));
    }

    void addClient(long producerId) {
        clientIds.add(producerId);
    }

    ScheduleHistory history(SimulatedPartition partition) {
        return histories.computeIfAbsent(partition, _ -> new ScheduleHistory());
    }

    // ---- the checks

    @Override
    public void check(ClusterWorld in, ClusterBroker broker, SimulatedPartition partition, Partition here) {
        if (Topic.isInternal(partition.id().topic()))
            return;
        history(partition).follow(here.log(), in.scheduler.clock().wallMs());
        if (here.isLeader())
            leaderLogs.put(partition, here.log());
    }

    /** Idle once no key's last record is a schedule that is due. */
    @Override
    public boolean isIdle(ClusterWorld in) {
        return leaderLogs.entrySet().stream()
                .allMatch(each -> history(each.getKey()).isSettled(each.getValue()))
                && lastRecords().noneMatch(this::isDueInTheEnd);
    }

    private Stream<LoggedRecord> lastRecords() {
        return partitions(SOURCE).stream().flatMap(each -> history(each).byKey().values().stream())
                .map(List::getLast);
    }

    private boolean isDueInTheEnd(LoggedRecord record) {
        return record.dueMs() != LoggedRecord.TOMBSTONE && record.dueMs() < stoppedMs + ALL_DUE_MS;
    }

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {}

    @Override
    public void checkFinalState(ClusterWorld in) {
        Set<String> deliveries = new HashSet<>();
        for (String topic : List.of(TARGET, PICKY_TARGET))
            partitions(topic).forEach(each -> checkTarget(history(each), deliveries));
        for (SimulatedPartition each : partitions(SOURCE))
            history(each).byKey().values()
                    .forEach(records -> checkKey(history(each), withoutCopies(records), deliveries));
        if (!deliveries.isEmpty())
            throw new AssertionError("delivered without a committed schedule: " + deliveries);
        in.runFor(1_000);
        long charged = in.brokers().stream().map(ClusterBroker::incarnation).map(budgets::get)
                .mapToLong(MemoryBudget::usedBytes).sum();
        long pending = lastRecords().filter(each -> each.dueMs() != LoggedRecord.TOMBSTONE).count();
        if (charged != pending * 64)
            throw new AssertionError(charged + " bytes are charged for " + pending + " pending schedules");
    }

    private void checkTarget(ScheduleHistory target, Set<String> deliveries) {
        List<LoggedRecord> committed = target.byKey().values().stream().flatMap(List::stream).toList();
        Stream.concat(committed.stream(), target.aborted().stream())
                .filter(each -> each.seenMs() < each.dueMs())
                .findAny().ifPresent(early -> {
                    throw new AssertionError("delivered early: " + early);
                });
        for (LoggedRecord each : committed) {
            if (!deliveries.add(each.key() + "@" + each.sourceOffset()))
                throw new AssertionError("delivered twice: " + each);
        }
        if (disturbance == Disturbance.FAILURES)
            return;
        // One that was cancelled after its claim may be aborted, but does not come again.
        Set<String> seen = new HashSet<>(deliveries);
        for (LoggedRecord each : target.aborted()) {
            if (!seen.add(each.key() + "@" + each.sourceOffset()))
                throw new AssertionError("read_uncommitted shows a delivery twice: " + each);
        }
    }

    /** Returns the committed records of a key without the copies of refused schedules, and the claims that they undo. */
    private List<LoggedRecord> withoutCopies(List<LoggedRecord> records) {
        List<LoggedRecord> left = new ArrayList<>();
        for (LoggedRecord each : records) {
            if (each.sourceOffset() == each.offset()) {
                left.add(each);
                continue;
            }
            if (!clientIds.contains(left.getLast().producerId()))
                left.removeLast();
            if (left.getLast().offset() != each.sourceOffset())
                throw new AssertionError(each + " overrides a later record among " + records);
        }
        return left;
    }

    /** Checks the committed records of a key, and removes its deliveries from the set. */
    private void checkKey(ScheduleHistory history, List<LoggedRecord> records, Set<String> deliveries) {
        for (int i = 0; i < records.size(); i++) {
            LoggedRecord schedule = records.get(i);
            if (schedule.dueMs() == LoggedRecord.TOMBSTONE)
                continue;
            List<LoggedRecord> later = records.subList(i + 1, records.size());
            List<LoggedRecord> ofClients = later.stream()
                    .filter(each -> clientIds.contains(each.producerId())).toList();
            if (deliveries.remove(schedule.key() + "@" + schedule.offset())) {
                delivered++;
                if (later.isEmpty() || clientIds.contains(later.getFirst().producerId())
                        || ofClients.stream()
                                .anyMatch(each -> history.acknowledgedMs(each) < schedule.dueMs()))
                    throw new AssertionError(schedule + " was delivered, and is followed by " + later);
            } else if (ofClients.isEmpty() && (!later.isEmpty() || isDueInTheEnd(schedule))) {
                throw new AssertionError(schedule + " is lost, and followed by " + later);
            } else {
                withdrawn++;
            }
        }
    }

    int delivered() {
        return delivered;
    }

    /** Returns how many schedules were cancelled or replaced in time, or are not due. */
    int withdrawn() {
        return withdrawn;
    }
}
