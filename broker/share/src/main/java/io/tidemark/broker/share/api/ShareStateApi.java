package io.tidemark.broker.share.api;

import io.tidemark.broker.access.InterBrokerApi;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.state.RequestOrder;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A handler of requests about the state of share partitions, which passes their valid parts to the coordinators.
 *
 * @param <Q> the request
 * @param <R> the response
 * @param <T> the result for one share partition
 */
abstract class ShareStateApi<Q extends ApiMessage, R extends ApiMessage, T> implements InterBrokerApi<Q, R> {
    /**
     * A valid part of a request.
     *
     * @param result puts the result into the response; called after those of the earlier parts
     */
    record Part<T>(StateRequest<T> request, Consumer<T> result) {}

    private final ApiKeys key;
    private final ShareCoordinators coordinators;

    ShareStateApi(ApiKeys key, ShareCoordinators coordinators) {
        this.key = key;
        this.coordinators = coordinators;
    }

    /** Adds the valid parts of a request to a list, and returns the response that their results will complete. */
    abstract R read(Q request, List<Part<T>> parts);

    @Override
    public final ApiKeys key() {
        return key;
    }

    @Override
    public final void handle(ApiRequest<Q> request, Responder<R> responder) {
        List<Part<T>> parts = new ArrayList<>();
        R response = read(request.body(), parts);
        coordinators.serve(parts.stream().map(Part::request).toList(), RequestOrder.of(request.body()),
                all -> {
                    for (int i = 0; i < all.size(); i++)
                        parts.get(i).result().accept(all.get(i));
                    responder.respond(response);
                });
    }

    /** Returns the topics of a request; none if no group can have its id. */
    static <M> List<M> servedTopics(String groupId, List<M> topics) {
        return ShareCoordinators.isPossible(groupId) ? topics : List.of();
    }

    static @Nullable String message(Errors error) {
        return error == Errors.NONE ? null : error.message();
    }

    /** Returns what is wrong with a partition and an epoch; null if nothing is. */
    static @Nullable String problem(int partition, int epoch) {
        if (partition < 0)
            return "The partition is " + partition + ".";
        return epoch < 0 ? "The epoch is " + epoch + "." : null;
    }

    /** As above, and with a start offset, which may be -1. */
    static @Nullable String problem(int partition, int epoch, long startOffset) {
        String problem = problem(partition, epoch);
        return problem == null && startOffset < -1 ? "The start offset is " + startOffset + "." : problem;
    }
}
