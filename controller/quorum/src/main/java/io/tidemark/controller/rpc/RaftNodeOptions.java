package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** JRaft's node options, extended by the node's transport: JRaft passes them to the RPC client that it creates. */
public final class RaftNodeOptions extends NodeOptions {
    /** The leader lease in election timeouts, for a node without heartbeats of its own. */
    private static final int LEASE_TIMEOUTS = 3;

    /**
     * Heartbeats that a leader sends between JRaft's own, so that JRaft's can be rare. All times are in milliseconds.
     *
     * @param intervalMs the interval between heartbeats
     * @param isLeader whether this node is the leader
     * @param maxSilenceMs the age of JRaft's last heartbeat from which on a follower considers its leader lost
     * @param leaseMs for how long after its last response to JRaft a follower is sent heartbeats, and for how long a
     *     leader stays leader without responses from a majority
     */
    public record HeartbeatSettings(int intervalMs, BooleanSupplier isLeader, IntSupplier maxSilenceMs,
            IntSupplier leaseMs) {}

    private final RpcTransport transport;
    private final VoterRoutes routes;
    private final AppendObserver appends;
    private final RaftCallMonitor calls;
    private final @Nullable HeartbeatSettings heartbeatSettings;
    private volatile boolean isStarted;

    /**
     * Options of a node that sends additional heartbeats.
     *
     * @param appends observes what this node sends while it is the leader
     */
    public RaftNodeOptions(RpcTransport transport, VoterRoutes routes, AppendObserver appends,
            RaftCallMonitor calls,
            @Nullable HeartbeatSettings heartbeatSettings) {
        this.transport = transport;
        this.routes = routes;
        this.appends = appends;
        this.calls = calls;
        this.heartbeatSettings = heartbeatSettings;
    }

    /**
     * To be called after JRaft has created its timers with the configured election timeout; from then on {@link
     * #getElectionTimeoutMs} returns the maximum silence instead.
     */
    public void started() {
        isStarted = true;
    }

    /** JRaft calls this each time it checks whether the leader is still alive. */
    @Override
    public int getElectionTimeoutMs() {
        return isStarted && heartbeatSettings != null ? heartbeatSettings.maxSilenceMs().getAsInt()
                : super.getElectionTimeoutMs();
    }

    /**
     * How long a leader stays leader without responses from a majority, in milliseconds. JRaft's default is less than
     * an election timeout, so that a leader may serve reads on its own. Tidemark does not do that, and with the
     * default a leader whose process gets no processor time for a moment would step down although no other node wants
     * to lead. A longer lease does not delay a new leader: the old one cannot commit.
     */
    @Override
    public int getLeaderLeaseTimeoutMs() {
        return heartbeatSettings == null ? LEASE_TIMEOUTS * super.getElectionTimeoutMs()
                : heartbeatSettings.leaseMs().getAsInt();
    }

    @Nullable
    HeartbeatSettings heartbeatSettings() {
        return heartbeatSettings;
    }

    VoterRoutes routes() {
        return routes;
    }

    AppendObserver appendObserver() {
        return appends;
    }

    RaftCallMonitor callMonitor() {
        return calls;
    }

    RpcTransport transport() {
        return transport;
    }
}
