package io.tidemark.controller.membership;

import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.QuorumController;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One change of the voters, and the pending response to its request. The response is sent once, at the end of the
 * change or when its timeout expires; the change itself goes on until raft has ended it. Belongs to the controller's
 * shard.
 */
final class VoterChange {
    private final Consumer<Outcome<ApiMessage>> callback;
    private final BiFunction<Errors, @Nullable String, ApiMessage> response;
    private Shard.Timer timeout = () -> {};
    private boolean completed;

    /**
     * Creates the change for one request.
     *
     * @param callback the callback that gets the response
     * @param response creates a response from an error code and a message
     */
    VoterChange(Consumer<Outcome<ApiMessage>> callback,
            BiFunction<Errors, @Nullable String, ApiMessage> response) {
        this.callback = callback;
        this.response = response;
    }

    /** Creates the change for a type of response. */
    @SuppressWarnings("unchecked")
    static <R extends ApiMessage> VoterChange of(Consumer<Outcome<R>> callback,
            BiFunction<Errors, @Nullable String, R> response) {
        return new VoterChange(outcome -> callback.accept((Outcome<R>) outcome), response::apply);
    }

    /** Sends a timeout error if there is no other response within that time. */
    void startTimeout(Shard shard, long ms) {
        timeout = shard.schedule(ms, () -> answer(Errors.REQUEST_TIMED_OUT,
                "The change did not complete within " + ms + " ms; it may still be applied."));
    }

    /** Returns whether the response was sent. */
    boolean isCompleted() {
        return completed;
    }

    void answer(Errors error, @Nullable String why) {
        complete(new Outcome.Answered<>(response.apply(error, why)));
    }

    void notActive() {
        complete(QuorumController.notActive());
    }

    void unknown() {
        complete(QuorumController.deposed());
    }

    private void complete(Outcome<ApiMessage> outcome) {
        timeout.cancel();
        if (completed)
            return;
        completed = true;
        callback.accept(outcome);
    }
}
