package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import java.util.function.Consumer;

/**
 * Sends one call at a time to the active controller, which should respond soon: while it does not, it is reported as
 * suspected, repeatedly. Confined to one shard.
 */
final class WatchedCall {
    /** How long a controller may take before it is suspected and other voters are queried, in milliseconds. */
    static final int SUSPECT_AFTER_MS = 200;

    private final Shard shard;
    private final ControllerChannel channel;
    private Shard.Timer watch = () -> {};
    private long lastCallNumber;
    private boolean inFlight;

    WatchedCall(Shard shard, ControllerChannel channel) {
        this.shard = shard;
        this.channel = channel;
    }

    boolean isUnderWay() {
        return inFlight;
    }

    /** Sends a request. If the previous call is still in flight, it is abandoned. */
    void send(Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        abandon();
        inFlight = true;
        long callNumber = lastCallNumber;
        channel.active().ifPresent(to -> watch(to, callNumber));
        channel.call(request, timeoutMs, outcome -> {
            if (callNumber != lastCallNumber)
                return;
            abandon();
            callback.accept(outcome);
        });
    }

    private void watch(ControllerAndEpoch to, long callNumber) {
        watch = shard.schedule(SUSPECT_AFTER_MS, () -> {
            if (callNumber != lastCallNumber)
                return;
            channel.suspect(to, "it has not responded for " + SUSPECT_AFTER_MS + " ms");
            if (callNumber == lastCallNumber)
                watch(to, callNumber);
        });
    }

    /** Abandons the call in flight: its callback is not called any more. */
    void abandon() {
        lastCallNumber++;
        inFlight = false;
        watch.cancel();
    }
}
