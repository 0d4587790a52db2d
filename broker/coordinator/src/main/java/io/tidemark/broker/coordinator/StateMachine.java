package io.tidemark.broker.coordinator;

import org.apache.kafka.common.protocol.Errors;

/**
 * The logic of a coordinator for one partition of its topic, for as long as this broker leads it. The runtime calls it
 * on the partition's shard, one step after the other; requests call the implementation's own methods. It has no side
 * effects of its own: the {@link CoordinatorStep} supplies the time and collects appends and timers, and responses go
 * to the callbacks of the requests. A callback may be called during a step, and must not call the state machine.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public interface StateMachine<S, R> {
    /** Called in the first step, after the log was loaded. */
    void begin(CoordinatorStep<S, R> step);

    /** Called when a timer of {@link CoordinatorStep#setTimer} expires. */
    void onTimer(Object name, CoordinatorStep<S, R> step);

    /**
     * Fails all pending requests. The last call: this broker does not lead the partition any more, or stops. Pending
     * appends have failed before, through {@link AppendCallback}.
     *
     * @param why the error for the requests, such as NOT_COORDINATOR
     */
    void end(Errors why);
}
