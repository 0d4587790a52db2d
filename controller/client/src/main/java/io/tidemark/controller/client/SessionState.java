package io.tidemark.controller.client;

/**
 * The state of a broker's session with the controllers.
 *
 * <pre>
 *   Starting --cluster id--> Registering --epoch--> Registered --unfenced--> Running
 *                                 ^                  |      ^                   |
 *                                 `--- epoch lost ---+      `----- fenced ------'
 *   any of them --stop--> ShuttingDown --allowed, or too late--> Stopped
 *   any of them --cannot go on--> Stopped
 * </pre>
 */
public sealed interface SessionState {
    /** The broker does not know its cluster id yet. */
    record Starting() implements SessionState {}

    /** The broker has no broker epoch and is registering. */
    record Registering() implements SessionState {}

    /** The broker has a broker epoch. */
    sealed interface WithEpoch extends SessionState {
        /** The broker epoch. */
        long epoch();
    }

    /** The broker is registered and fenced: it leads no partition and is in no ISR. */
    record Registered(long epoch) implements WithEpoch {}

    /** The broker is unfenced. */
    record Running(long epoch) implements WithEpoch {}

    /** The broker is in controlled shutdown: its leaderships are being transferred. */
    record ShuttingDown(long epoch) implements WithEpoch {}

    /** The session has ended; nothing more is sent to the controllers. */
    record Stopped(String why) implements SessionState {}
}
