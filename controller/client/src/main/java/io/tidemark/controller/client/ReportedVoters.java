package io.tidemark.controller.client;

import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * The voters that controllers name in their responses to hellos. A node's file may be older than the last change of
 * the quorum, and may not contain the active controller. The response with the latest epoch wins. Updated by one
 * thread; may be read by any.
 */
public final class ReportedVoters {
    /** The maximum number of voters, which is more than any quorum has; further ones are ignored. */
    public static final int MAX_VOTERS = 256;

    private volatile Map<Integer, InetSocketAddress> addresses = Map.of();
    private volatile int epoch;

    /**
     * Updates the voters from a controller's response to a hello.
     *
     * @return whether the voters have changed
     */
    public boolean update(HelloResponse response) {
        int reportedEpoch = response.getActiveController().getEpoch();
        if (response.getStatus() != CallStatus.ANSWERED || response.getClusterId().isEmpty()
                || response.getVotersCount() == 0 || reportedEpoch < epoch)
            return false;
        Map<Integer, InetSocketAddress> reported = new HashMap<>();
        for (VoterAddress each : response.getVotersList().subList(0,
                Math.min(MAX_VOTERS, response.getVotersCount())))
            reported.put(each.getNodeId(),
                    InetSocketAddress.createUnresolved(each.getHost(), each.getPort()));
        epoch = reportedEpoch;
        boolean changed = !reported.equals(addresses);
        addresses = Map.copyOf(reported);
        return changed;
    }

    /** The unresolved addresses by node id. */
    public Map<Integer, InetSocketAddress> addresses() {
        return addresses;
    }

    /** The epoch of the response that named them; 0 if there is none yet. */
    public int epoch() {
        return epoch;
    }
}
