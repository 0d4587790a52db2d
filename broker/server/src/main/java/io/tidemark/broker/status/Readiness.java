package io.tidemark.broker.status;

import java.util.ArrayList;
import java.util.List;

/**
 * Whether a node that accepts connections is ready for clients: it is not being stopped, the cluster counts on it, its
 * metadata is current, and it has caught up once. Decided here only.
 *
 * @param isStopping whether the node's process is being stopped
 * @param isUnfenced whether the node's newest metadata shows its broker registered and not fenced
 * @param stuckMs for how long a shard has been stuck; a broker without a better successor is not fenced for that
 * @param controllerSilentMs milliseconds since the active controller last answered; {@link #NEVER} if it never did
 * @param sessionTimeoutMs the time after which the controllers fence a silent broker
 * @param catchingUp a sentence for each part of the node that has not caught up since the start
 */
public record Readiness(boolean isStopping, boolean isUnfenced, long stuckMs, long controllerSilentMs,
        long sessionTimeoutMs,
        List<String> catchingUp) {
    static final long NEVER = -1;

    public boolean isReady() {
        return reasonsAgainst().isEmpty();
    }

    /** Returns one sentence for each reason why the node is not ready. */
    public List<String> reasonsAgainst() {
        List<String> reasons = new ArrayList<>();
        if (isStopping)
            reasons.add("The node is shutting down.");
        if (!isUnfenced)
            reasons.add("The broker is fenced, so clients are directed to other brokers.");
        if (stuckMs > sessionTimeoutMs)
            reasons.add("A shard has been stuck for " + stuckMs + " ms; the node's log says where.");
        if (controllerSilentMs == NEVER)
            reasons.add("No active controller has responded yet.");
        else if (controllerSilentMs > sessionTimeoutMs)
            reasons.add("No active controller has responded for " + controllerSilentMs
                    + " ms, and broker.session.timeout.ms is " + sessionTimeoutMs + ".");
        reasons.addAll(catchingUp);
        return reasons;
    }
}
