package io.tidemark.controller.sim;

import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A quorum whose nodes stop and start again, with their persistent state. See the package's text. Used by the
 * scheduler's thread alone.
 */
public final class SimulatedQuorum {
    /** The events of the quorum, by which a test checks that it covered them. */
    public enum QuorumEvent {
        ELECTION,
        TRANSFER,
        BUSY,
        FAILED_YET_COMMITTED,
        FAILED_ON_STEP_DOWN,
        STARTED_TWICE,
        STOPPED_WITHOUT_START,
        APPLIED_LATE,
        SNAPSHOT_TAKEN,
        SNAPSHOT_INSTALLED,
        SNAPSHOT_FOUND
    }

    static final int PORT = 1;

    private final SimulatedScheduler scheduler;
    private final SeededRandomness randomness;
    private final QuorumFaults quorumFaults;
    private final List<Integer> voters;
    private final CommittedLog log = new CommittedLog();
    private final Map<Integer, SimulatedHost> hosts = new TreeMap<>();
    private final Map<Integer, RaftStore> stores = new TreeMap<>();
    private final Map<QuorumEvent, Integer> happened = new EnumMap<>(QuorumEvent.class);
    private boolean behaved;

    public SimulatedQuorum(SimulatedScheduler scheduler, SimulatedNetwork network,
            SeededRandomness randomness, QuorumFaults quorumFaults, List<Integer> voters) {
        this.scheduler = scheduler;
        this.randomness = randomness.fork("quorum");
        this.quorumFaults = quorumFaults;
        this.voters = List.copyOf(voters);
        for (int voter : voters) {
            stores.put(voter, new RaftStore());
            hosts.put(voter, network.host("controller-" + voter));
        }
    }

    /** Returns the host of a voter, on which its controller runs as well. */
    public SimulatedHost host(int voter) {
        return Objects.requireNonNull(hosts.get(voter), () -> voter + " is no voter");
    }

    /**
     * Starts a voter in a process, with the persistent state of its previous incarnation.
     *
     * @param controller the shard on which the listener is called, and the result is used
     * @param listener may be called as soon as this has returned
     */
    public MetadataQuorum start(int voter, SimulatedProcess process, SimulatedShard controller,
            QuorumListener listener) {
        RaftStore store = Objects.requireNonNull(stores.get(voter), () -> voter + " is no voter");
        SimulatedShard shard = process.shard("raft-" + voter);
        RaftApplier applier = new RaftApplier(this, voter, shard, controller, listener, store);
        SimulatedRaftNode node = new SimulatedRaftNode(this, voter, shard, store, applier);
        shard.execute(node::start);
        return node;
    }

    public CommittedLog log() {
        return log;
    }

    /** Stops all injected faults, so that the quorum comes to rest. */
    public void endFaults() {
        behaved = true;
    }

    /** Returns how often the event has happened. */
    public int count(QuorumEvent what) {
        return happened.getOrDefault(what, 0);
    }

    // ---- for its parts

    List<Integer> voters() {
        return voters;
    }

    SeededRandomness randomness() {
        return randomness;
    }

    QuorumFaults faults() {
        return behaved ? QuorumFaults.NONE : quorumFaults;
    }

    boolean happens(int oneIn) {
        return QuorumFaults.happens(randomness, oneIn);
    }

    void note(QuorumEvent what) {
        happened.merge(what, 1, Integer::sum);
    }

    long nowMs() {
        return scheduler.clock().elapsedMs();
    }

    void send(int from, int to, RaftMessage message) {
        host(from).sendDatagram(host(to), PORT, message);
    }
}
