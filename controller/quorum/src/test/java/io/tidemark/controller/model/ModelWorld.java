package io.tidemark.controller.model;

import io.tidemark.common.config.Voter;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.sim.QuorumFaults;
import io.tidemark.controller.sim.SimulatedQuorum;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;

/** The simulated environment of one model check, created from one seed. */
final class ModelWorld {
    static final List<Integer> CONTROLLERS = List.of(0, 1, 2);
    static final List<Voter> VOTERS = CONTROLLERS.stream()
            .map(id -> new Voter(id, "controller-" + id, 9093))
            .toList();
    static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
    private static final long MAX_STEPS = 10_000_000;

    final long seed;
    final SimulatedScheduler scheduler;
    final SeededRandomness randomness;
    final SimulatedNetwork network;
    final SimulatedQuorum quorum;
    final FailingFaultHandler brokenInvariants = new FailingFaultHandler();
    final EffectCounts counts = new EffectCounts();
    final CommandOutcomes outcomes = new CommandOutcomes(counts);
    final ClusterHistory history;

    /** Topics for which an operator requested an unclean election. */
    final Set<String> uncleanElections = new HashSet<>();

    /** Brokers that an operator requested to be unregistered: their records may be lost. */
    final Set<Integer> unregistered = new HashSet<>();

    final ProposedIsrs proposedIsrs = new ProposedIsrs();

    /** Whether faults have ended, and all nodes act so that the cluster comes to rest. */
    private boolean calm;

    /** Belongs to no node: runs the faults and the requests of the test. */
    final SimulatedShard outside;

    /** By incarnation of a broker: the epoch with which the previous incarnation stopped cleanly, or -1. */
    final Map<Uuid, Long> stoppedWithEpoch = new HashMap<>();

    /** All brokers; none in a world of controllers alone. */
    final List<ModelBroker> brokers = new ArrayList<>();

    /** Creates a world whose quorum has faults as the seed determines. */
    ModelWorld(long seed, List<Invariant> more) {
        this(seed, habits(seed), more);
    }

    ModelWorld(long seed, QuorumFaults quorumFaults, List<Invariant> more) {
        this.seed = seed;
        scheduler = new SimulatedScheduler(seed);
        randomness = new SeededRandomness(seed).fork("model");
        network = new SimulatedNetwork(scheduler, randomness);
        quorum = new SimulatedQuorum(scheduler, network, randomness, quorumFaults, CONTROLLERS);
        outside = scheduler.shard("outside");
        history = new ClusterHistory(invariants(more), counts);
        quorum.log().observe(history);
    }

    private static QuorumFaults habits(long seed) {
        SeededRandomness randomness = new SeededRandomness(seed).fork("habits");
        return randomness.oneIn(3) ? QuorumFaults.FREQUENT : QuorumFaults.random(randomness);
    }

    private List<Invariant> invariants(List<Invariant> more) {
        List<Invariant> all = new ArrayList<>(List.of(new OneLeaderPerLeaderEpoch(), new IsrWithinReplicas(),
                new EpochsNeverGoBack(), new FencedBrokersLeadNothing(), new TopicIdsAreNeverReused(),
                new FittestReplicasLead(),
                new NumbersAreGivenOnce(), new UnfencedBrokersHaveTheirRegistration(brokers),
                new UncleanBrokersAreNotEligible(stoppedWithEpoch), new IsrMembersWereProposed(proposedIsrs),
                new LeadersHaveCommittedRecords(uncleanElections, proposedIsrs, this::mayLackRecords)));
        all.addAll(more);
        return all;
    }

    /** Returns the limits of active controllers: the defaults, or such small ones that they are reached. */
    static ControllerLimits bounds(SeededRandomness randomness) {
        if (randomness.oneIn(2))
            return ControllerLimits.DEFAULT;
        StepSize stepSize = new StepSize(1 + randomness.nextInt(6), 2 + randomness.nextInt(20));
        return new ControllerLimits(1 + randomness.nextInt(20), 500 + randomness.nextInt(10_000),
                1 + randomness.nextInt(20), randomness.nextInt(20), 1_000, 1 + randomness.nextInt(4),
                1 + randomness.nextInt(4), 1 + randomness.nextInt(16), 1 + randomness.nextInt(50), stepSize);
    }

    /** Returns whether a broker may lack acknowledged records, though it was in sync or eligible. */
    private boolean mayLackRecords(int brokerId) {
        return unregistered.contains(brokerId)
                || brokers.stream().anyMatch(each -> each.id == brokerId && each.cameUncleanly());
    }

    boolean hasEndedFaults() {
        return calm;
    }

    void endFaults() {
        calm = true;
        quorum.endFaults();
    }

    void runForMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
        brokenInvariants.assertNothingBroken();
    }

    /**
     * Runs until a condition holds, which is checked every 50 ms.
     *
     * @throws AssertionError if it does not hold within {@code limitMs}
     */
    void runUntil(String what, BooleanSupplier condition, long limitMs) {
        long until = scheduler.clock().elapsedMs() + limitMs;
        while (!condition.getAsBoolean()) {
            ReplayedEntry.require(scheduler.clock().elapsedMs() < until,
                    "Timed out after %d ms waiting until %s",
                    limitMs,
                    what);
            runForMs(50);
        }
    }
}
