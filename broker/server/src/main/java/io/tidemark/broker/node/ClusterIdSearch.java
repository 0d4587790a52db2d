package io.tidemark.broker.node;

import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.client.Rejections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests the cluster id from the controllers, for a node that has not joined a cluster yet. Repeats that until a
 * controller returns one: a new cluster has no id until its first active controller has created it. Gives up when
 * the controllers do not let the node in ({@link Rejections}). Owned by a shard.
 */
final class ClusterIdSearch {
    /** The delay between two rounds, in milliseconds. */
    private static final int ROUND_MS = 50;

    private static final int CALL_TIMEOUT_MS = 1_000;

    /** The number of rounds between two log messages: ten seconds. */
    private static final int ROUNDS_PER_LINE = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ClusterIdSearch.class);

    private final Shard shard;
    private final ControllerCalls calls;
    private final Set<Integer> controllers;
    private final HelloRequest hello;
    private final CompletableFuture<String> found = new CompletableFuture<>();
    private final Set<Integer> pending = new HashSet<>();
    private final Rejections rejections;
    private int rounds;

    ClusterIdSearch(Shard shard, ControllerCalls calls, Set<Integer> controllers, HelloRequest hello,
            long timeoutMs) {
        this.shard = shard;
        this.calls = calls;
        this.controllers = controllers;
        this.hello = hello;
        this.rejections = new Rejections(shard, controllers.size(), timeoutMs);
    }

    /**
     * Starts the search.
     *
     * @return completes with the id, or fails with a sentence; to cancel the search, complete it from outside
     */
    CompletableFuture<String> begin() {
        shard.execute(this::requestFromAll);
        return found;
    }

    private void requestFromAll() {
        if (found.isDone())
            return;
        if (++rounds % ROUNDS_PER_LINE == 0)
            LOG.info(
                    "Waiting for the cluster id from the controllers {}; errors: {}",
                    controllers, rejections.errors());
        for (int each : controllers) {
            if (pending.add(each))
                calls.call(each, hello, CALL_TIMEOUT_MS, outcome -> onOutcome(each, outcome));
        }
        shard.schedule(ROUND_MS, this::requestFromAll);
    }

    private void onOutcome(int controller, Outcome<Message> outcome) {
        pending.remove(controller);
        if (found.isDone())
            return;
        rejections.onOutcome(controller, outcome)
                .ifPresent(why -> found.completeExceptionally(new IllegalStateException(why)));
        if (outcome instanceof Outcome.Answered<Message>(HelloResponse response)
                && response.getStatus() == CallStatus.ANSWERED && !response.getClusterId().isEmpty())
            found.complete(response.getClusterId());
    }
}
