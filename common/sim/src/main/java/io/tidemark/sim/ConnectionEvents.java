package io.tidemark.sim;

/**
 * The callbacks of one end of a {@link SimulatedConnection}. Each runs as a task on the shard of that end: after a
 * pause, when the process resumes; never after the process died.
 */
public interface ConnectionEvents {
    /** Called first and once, only for the client's end, when the other host has accepted the connection. */
    default void onOpen() {}

    /** Called for each message of the other end, in the order in which they were sent and without gaps. */
    void onMessage(Object message);

    /**
     * Called last and once when the connection has ended, except for an end that closed it itself. Messages that were
     * sent and not answered may have arrived or not.
     *
     * @param reason for the log: {@code refused}, {@code closed}, {@code reset}
     */
    void onClosed(String reason);
}
