package io.tidemark.broker.share.store;

import io.tidemark.broker.share.state.StateRequest;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Requests of one kind to the share coordinators. While one message is on its way to a broker, further requests for the
 * same group wait, and go into the next one. Requests are repeated while their coordinator moves or loads. Owned by the
 * shard.
 *
 * @param <T> the result for one share partition
 */
final class CoordinatorCalls<T> {
    /** The most requests that wait for their results; further ones fail at once. */
    static final int MAX_PENDING = 200_000;

    /** The most requests in one message, together with their batches; a single request may have more. */
    static final int MAX_IN_MESSAGE = 5_000;

    /** How long a request is repeated, in milliseconds: much longer than a failover takes. */
    static final int MAX_RETRY_MS = 15_000;

    /** The pause before requests are repeated. */
    static final int RETRY_MS = 50;

    private record Call<T>(StateRequest<T> request, String coordinatorKey, Consumer<T> callback,
            long sinceMs) {
        int size() {
            return request instanceof StateRequest.Write write ? 1 + write.update().batches().size() : 1;
        }
    }

    /** The coordinators on one broker, for one group. */
    private record Target(int broker, String groupId) {}

    private final Shard shard;
    private final Clock clock;
    private final CoordinatorLink link;
    private final StateMessages<T> messages;
    private final BiPredicate<StateRequest<T>, Errors> isRepeated;
    /** The calls that wait for each target; a message is on its way as long as it has a queue. */
    private final Map<Target, Queue<Call<T>>> queues = new HashMap<>();
    private List<Call<T>> repeated = new ArrayList<>();
    private int pending;

    /** @param isRepeated which errors may go away, beside those about the coordinator */
    CoordinatorCalls(Shard shard, Clock clock, CoordinatorLink link, StateMessages<T> messages,
            BiPredicate<StateRequest<T>, Errors> isRepeated) {
        this.shard = shard;
        this.clock = clock;
        this.link = link;
        this.messages = messages;
        this.isRepeated = isRepeated;
    }

    /** @param callback called once on the shard, possibly at once */
    void submit(StateRequest<T> request, Consumer<T> callback) {
        shard.requireOwner(this);
        if (pending >= MAX_PENDING) {
            callback.accept(request.failed(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        pending++;
        enqueue(new Call<>(request, request.partition().coordinatorKey(), callback, clock.monotonicMs()));
    }

    private void enqueue(Call<T> call) {
        int broker = link.brokerOf(call.coordinatorKey());
        if (broker == PartitionImage.NO_LEADER) {
            repeat(call, call.request().failed(Errors.COORDINATOR_NOT_AVAILABLE));
            return;
        }
        Target target = new Target(broker, call.request().partition().groupId());
        Queue<Call<T>> queue = queues.get(target);
        if (queue == null) {
            queue = new ArrayDeque<>();
            queues.put(target, queue);
            // Later in this turn, so that calls which come together go together.
            shard.execute(() -> sendNext(target));
        }
        queue.add(call);
    }

    private void sendNext(Target target) {
        Queue<Call<T>> queue = queues.get(target);
        if (queue == null)
            return;
        if (queue.isEmpty()) {
            queues.remove(target);
            return;
        }
        List<Call<T>> calls = nextMessage(queue);
        link.send(target.broker(), messages, target.groupId(), calls.stream().map(Call::request).toList(),
                results -> {
                    complete(calls, results);
                    if (results == null)
                        repeatAll(target);
                    else
                        sendNext(target);
                });
    }

    /** Takes the calls of the next message. It has one result for each share partition, and so one call. */
    private static <T> List<Call<T>> nextMessage(Queue<Call<T>> waiting) {
        List<Call<T>> calls = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        int size = 0;
        for (Call<T> next = waiting.peek(); next != null; next = waiting.peek()) {
            size += next.size();
            if ((!calls.isEmpty() && size > MAX_IN_MESSAGE) || !keys.add(next.coordinatorKey()))
                break;
            calls.add(waiting.remove());
        }
        return calls;
    }

    /** The broker does not respond, and may not be the coordinator much longer. */
    private void repeatAll(Target target) {
        Queue<Call<T>> queue = queues.remove(target);
        if (queue != null)
            complete(List.copyOf(queue), null);
    }

    private void complete(List<Call<T>> calls, @Nullable List<T> results) {
        for (int i = 0; i < calls.size(); i++) {
            Call<T> call = calls.get(i);
            T result = results == null ? call.request().failed(Errors.COORDINATOR_NOT_AVAILABLE)
                    : results.get(i);
            if (isRepeated(call, messages.error(result)))
                repeat(call, result);
            else
                complete(call, result);
        }
    }

    private boolean isRepeated(Call<T> call, Errors error) {
        return switch (error) {
            case NONE -> false;
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS -> true;
            default -> isRepeated.test(call.request(), error);
        };
    }

    private void complete(Call<T> call, T result) {
        pending--;
        call.callback().accept(result);
    }

    /** Repeats a call together with others, unless it has been repeated for long. */
    private void repeat(Call<T> call, T result) {
        if (clock.monotonicMs() - call.sinceMs() >= MAX_RETRY_MS) {
            complete(call, result);
            return;
        }
        if (repeated.isEmpty())
            shard.schedule(RETRY_MS, () -> {
                List<Call<T>> now = repeated;
                repeated = new ArrayList<>();
                now.forEach(this::enqueue);
            });
        repeated.add(call);
    }

    @Override
    public String toString() {
        return pending + " requests to share coordinators";
    }
}
