package io.tidemark.controller.client;

import io.tidemark.controller.call.LeaseTerms;

/** Receives the events of a broker's session with the controllers, on the broker's shard. Must not block or throw. */
public interface SessionListener {
    /**
     * Called when a broker without a cluster id has received it from the controllers.
     *
     * @param stored to be run on the shard once the id is on disk; the broker registers after that
     */
    void onClusterId(String clusterId, Runnable stored);

    /** Called when the broker has got a broker epoch, the first or a new one. It is fenced at first. */
    void onRegistered(long brokerEpoch);

    /** Called when the broker was unfenced. */
    void onUnfenced(long brokerEpoch);

    /**
     * Called when the active controller has responded to a heartbeat with the broker unfenced.
     *
     * @param sentNanos when the heartbeat was sent, by the monotonic clock: no controller fences the broker within a
     *     session timeout from then on, unless the terms say otherwise
     */
    default void onHeartbeatConfirmed(long sentNanos, LeaseTerms terms) {}

    /** Called when the broker was fenced. */
    void onFenced(long brokerEpoch);

    /**
     * Called when the broker may stop; no further events follow.
     *
     * @param agreed whether the controllers agreed; false if they did not in time
     */
    void onShutdownAllowed(boolean agreed);

    /** Called when the broker cannot continue; no further events follow. The sentence is for the operator. */
    void onFatal(String sentence);
}
