package io.tidemark.broker.sim;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.partition.ControlledShutdownSweep;
import io.tidemark.controller.decision.partition.FenceBrokerSweep;
import io.tidemark.controller.decision.partition.RegisterBrokerSweep;
import io.tidemark.controller.decision.partition.UncleanElectionSweep;
import io.tidemark.controller.decision.partition.UnfenceSweep;
import io.tidemark.controller.lifecycle.LogEndReports;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * An active controller that never fails. It uses the product's decisions and sweeps on the product's image, and
 * commits their records immediately. Brokers receive them over the simulated network. Sweeps proceed in steps, with
 * other decisions in between.
 */
public final class SimulatedController {
    /** The kinds of sweeps for a broker; a later one takes precedence. */
    private enum Kind {
        ELECT, UNFENCE, HAND_OVER, FENCE, REGISTER
    }

    /**
     * The registration of a broker's process.
     *
     * @param number number of the process among those of that broker
     * @param previousEpoch the epoch with which the previous process has shut down cleanly, or -1
     */
    record BrokerProcess(int id, long number, String host, Uuid directory, long previousEpoch,
            SyncedReplicas synced) {
        Uuid incarnation() {
            return new Uuid(id + 1, number);
        }
    }

    private record Work(Kind kind, Sweep sweep, Runnable done) {}

    private static final long SHORT_SESSION_MS = 600;
    private static final long CHECK_MS = 50;
    private static final long HAND_OVER_MS = 2_000;
    private static final int MAX_STEP_MS = 6;
    private static final int NO_BROKER = -1;

    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final NodeConfig config;
    private final List<List<MetadataRecord>> log = new ArrayList<>();
    private final List<Runnable> observers = new ArrayList<>();
    private final Map<Integer, Work> sweeps = new TreeMap<>();
    private final Map<Integer, Long> newestLife = new HashMap<>();
    private final Map<Integer, Long> lastHeardMs = new HashMap<>();
    private final Map<Integer, Long> registeredAt = new HashMap<>();

    /** The start of each controlled shutdown, by broker epoch. */
    private final Map<Long, Long> stoppingSinceMs = new HashMap<>();
    private final ClusterWorld world;
    private final LogEndReports logEnds;
    private ClusterImage image = ClusterImage.EMPTY;

    SimulatedController(ClusterWorld world, SimulatedShard shard, SeededRandomness random,
            NodeConfig config) {
        this.world = world;
        this.shard = shard;
        this.random = random;
        this.config = config;
        logEnds = new LogEndReports(shard, world.scheduler.clock(), this::image,
                () -> begin(Kind.ELECT, NO_BROKER, UncleanElectionSweep.ofAllTopics(), () -> {}));
        shard.schedule(CHECK_MS, this::checkSessions);
    }

    public SimulatedShard shard() {
        return shard;
    }

    long sessionMs() {
        return world.clients.hasDefaultTiming() ? config.get(QuorumKeys.BROKER_SESSION_TIMEOUT_MS)
                : SHORT_SESSION_MS;
    }

    /** Returns the image of all committed records. */
    public ClusterImage image() {
        return image;
    }

    /** Registers an observer that is called after each commit. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    /** Returns the committed records from an offset on, one list for each offset. */
    List<List<MetadataRecord>> from(long offset) {
        return List.copyOf(log.subList((int) Math.min(offset, log.size()), log.size()));
    }

    // ---- decisions

    <Q extends ApiMessage, R extends ApiMessage> R decide(Decision<Q, R> decision, Q request) {
        return decide((now, context) -> decision.decide(now, request, context));
    }

    public <R> R decide(BiFunction<ClusterImage, DecisionContext, ControllerResult<R>> decision) {
        ControllerResult<R> controllerResult = decision.apply(image, decisionContext());
        commit(controllerResult.records());
        return controllerResult.response();
    }

    public void commit(List<MetadataRecord> records) {
        if (records.isEmpty())
            return;
        image = image.replay(records, image.endOffset() + 1).after();
        log.add(records);
        observers.forEach(Runnable::run);
    }

    private DecisionContext decisionContext() {
        Set<Integer> leaving = sweeps.entrySet().stream()
                .filter(each -> each.getValue().kind.compareTo(Kind.FENCE) >= 0)
                .map(Map.Entry::getKey).collect(Collectors.toSet());
        return new DecisionContext(0, random, config, leaving, new StepSize(1 + random.nextInt(2), 3))
                .with(BrokerReports.of(logEnds));
    }

    /** Starts a sweep, unless another one of the same or higher precedence is in progress for that broker. */
    private void begin(Kind kind, int brokerId, Sweep sweep, Runnable done) {
        Work current = sweeps.get(brokerId);
        if (current != null && current.kind.compareTo(kind) >= 0 && kind != Kind.REGISTER)
            return;
        Work work = new Work(kind, sweep, done);
        sweeps.put(brokerId, work);
        step(brokerId, work);
    }

    private void step(int brokerId, Work work) {
        shard.schedule(random.nextInt(MAX_STEP_MS), () -> {
            if (!work.equals(sweeps.get(brokerId)))
                return;
            commit(work.sweep.step(image, decisionContext()));
            if (!work.sweep.isDone()) {
                step(brokerId, work);
                return;
            }
            sweeps.remove(brokerId);
            work.done.run();
        });
    }

    // ---- brokers

    /** Registers a process, which replaces the previous one. A repeated request gets the same response. */
    void register(BrokerProcess process, LongConsumer reply) {
        BrokerImage known = image.brokers().broker(process.id);
        if (known != null && known.incarnationId().equals(process.incarnation())) {
            reply.accept(known.epoch());
            return;
        }
        if (newestLife.getOrDefault(process.id, -1L) >= process.number)
            return;
        newestLife.put(process.id, process.number);
        RegisterBrokerSweep sweep = new RegisterBrokerSweep(image, Events.registration(process.id, 1)
                .setIncarnationId(UuidValues.of(process.incarnation()))
                .clearListeners()
                .addListeners(Listener.newBuilder().setName("PLAINTEXT").setHost(process.host).setPort(9092)
                        .setSecurityProtocol("PLAINTEXT"))
                .clearLogDirectories()
                .addLogDirectories(UuidValues.of(process.directory))
                .build(), known == null || known.epoch() == process.previousEpoch, process.synced);
        begin(Kind.REGISTER, process.id, sweep, () -> {
            if (sweep.isOvertaken())
                throw new AssertionError(process + ": its registration was replaced without another one");
            lastHeardMs.put(process.id, world.nowMs());
            registeredAt.put(process.id, image.endOffset());
            world.registered(process);
            reply.accept(sweep.brokerEpoch());
        });
    }

    /**
     * Handles a heartbeat.
     *
     * @param endOffset of the broker's image
     * @param wantsToStop whether it requests a controlled shutdown
     * @param mayStop is called if it leads no partition any more
     */
    void heartbeat(int brokerId, long epoch, long endOffset, LogEndReport report, boolean wantsToStop,
            Runnable mayStop) {
        BrokerImage known = image.brokers().broker(brokerId);
        if (known == null || known.epoch() != epoch)
            return;
        lastHeardMs.put(brokerId, world.nowMs());
        logEnds.onHeartbeat(known, report);
        if (wantsToStop)
            handOver(known, mayStop);
        else if (known.isFenced() && endOffset >= registeredAt.getOrDefault(brokerId, 0L))
            begin(Kind.UNFENCE, brokerId, new UnfenceSweep(brokerId, epoch), () -> {});
    }

    private void handOver(BrokerImage broker, Runnable mayStop) {
        if (broker.isFenced()) {
            mayStop.run();
            return;
        }
        if (sweeps.containsKey(broker.id()))
            return;
        long sinceMs = stoppingSinceMs.computeIfAbsent(broker.epoch(), _ -> world.nowMs());
        ControlledShutdownSweep sweep = new ControlledShutdownSweep(broker.id(), broker.epoch());
        begin(Kind.HAND_OVER, broker.id(), sweep, () -> {
            if (sweep.couldBeTakenOver() == 0 || world.nowMs() - sinceMs > HAND_OVER_MS)
                fence(broker.id(), broker.epoch());
        });
    }

    private void checkSessions() {
        for (BrokerImage each : image.brokers().all()) {
            if (world.nowMs() - lastHeardMs.getOrDefault(each.id(), 0L) > sessionMs())
                fence(each.id(), each.epoch());
        }
        shard.schedule(CHECK_MS, this::checkSessions);
    }

    /** Fences a broker whose connection has closed or whose session has expired. */
    void fence(int brokerId, long epoch) {
        BrokerImage known = image.brokers().broker(brokerId);
        if (known != null && known.epoch() == epoch && !known.isFenced())
            begin(Kind.FENCE, brokerId, new FenceBrokerSweep(brokerId, epoch), () -> {});
    }

    @Override
    public String toString() {
        return image.brokers() + ", under way: " + sweeps.values();
    }
}
