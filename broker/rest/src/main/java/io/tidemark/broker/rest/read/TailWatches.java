package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.common.status.Delegation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * Lets all readers at the end of a partition wait by one fetch. With a fetch for each, one large batch would arrive a
 * thousand times at once. Only its own user gets that fetch's records; to the others it is a signal to fetch themselves.
 * Owned by the event loop.
 */
final class TailWatches {
    private static final int WAIT_MS = 5_000;

    private record TailPosition(Uuid topicId, int partition, long offset, boolean isCommitted) {}

    private record TailWatch(Delegation user, CompletableFuture<Optional<PartitionData>> fetched) {}

    private final Map<TailPosition, TailWatch> watches = new HashMap<>();

    /** Completes on the event loop when there may be records at an offset, or after some seconds. It does not fail. */
    CompletableFuture<Optional<PartitionData>> await(PartitionRequests reader, TopicRoute route,
            long offset) {
        TailPosition position = new TailPosition(route.id(), reader.partition(), offset,
                reader.isCommitted());
        TailWatch watch = watches.get(position);
        if (watch == null) {
            Gateway gateway = reader.gateway();
            // The pause keeps readers from spinning if only the wait fails; their own fetches report other errors.
            watch = new TailWatch(reader.topic().user(),
                    gateway.onLoop(() -> reader.fetch(route, offset, ReadOptions.MAX_BYTES, WAIT_MS))
                            .thenApply(Optional::of)
                            .exceptionallyCompose(_ -> gateway.pause(Gateway.RETRIES.minPauseMs())
                                    .thenApply(_ -> Optional.empty()))
                            .whenCompleteAsync((_, _) -> watches.remove(position), gateway.loop()));
            watches.put(position, watch);
        }
        boolean isOwn = watch.user().equals(reader.topic().user());
        return watch.fetched().thenApply(data -> data.filter(_ -> isOwn));
    }
}
