package io.tidemark.broker.share.api;

import io.tidemark.broker.share.state.RequestOrder;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The valid parts of a request about the state of share partitions, each with the place of its result in the response.
 *
 * @param <T> the result for one share partition
 */
final class StateRequests<T> {
    private final List<StateRequest<T>> requests = new ArrayList<>();
    private final List<Consumer<T>> results = new ArrayList<>();

    /** @param result puts the result into the response */
    void add(StateRequest<T> request, Consumer<T> result) {
        requests.add(request);
        results.add(result);
    }

    /**
     * Serves all parts.
     *
     * @param message that they came in
     * @param done runs once when the response is complete, on any thread
     */
    void serve(ShareCoordinators coordinators, ApiMessage message, Runnable done) {
        coordinators.serve(requests, RequestOrder.of(message), all -> {
            for (int i = 0; i < all.size(); i++)
                results.get(i).accept(all.get(i));
            done.run();
        });
    }

    static @Nullable String message(Errors error) {
        return error == Errors.NONE ? null : error.message();
    }

    /** Returns what is wrong with a partition and an epoch; null if nothing is. */
    static @Nullable String mistake(int partition, int epoch) {
        if (partition < 0)
            return "The partition is " + partition + ".";
        return epoch < 0 ? "The epoch is " + epoch + "." : null;
    }

    /** Returns what is wrong with a start offset, which may be -1; null if nothing is. */
    static @Nullable String mistake(long startOffset) {
        return startOffset < -1 ? "The start offset is " + startOffset + "." : null;
    }
}
