package io.tidemark.broker.rest.read;

import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.common.status.Delegation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/**
 * Lets all readers at the end of the same partitions wait by one fetch. With a fetch for each, one large batch would arrive a
 * thousand times at once. Only its own user gets that fetch's records; to the others it is a signal to fetch themselves.
 * Owned by the event loop.
 */
final class TailWatches {
    private static final int WAIT_MS = 5_000;

    private record TailPosition(Uuid topicId, Map<Integer, Long> offsets, boolean isCommitted) {}

    private record TailWatch(Delegation user, CompletableFuture<Optional<FetchedPartitions>> fetched) {}

    private final Map<TailPosition, TailWatch> watches = new HashMap<>();

    /** Completes on the event loop when one leader may have records at the offsets, or after some seconds. It does not fail. */
    CompletableFuture<Optional<FetchedPartitions>> await(PartitionRequests reader, TopicRoute route,
            SequencedMap<Integer, Long> offsets) {
        TailPosition position = new TailPosition(route.id(), offsets, reader.isCommitted());
        TailWatch watch = watches.get(position);
        if (watch == null) {
            Gateway gateway = reader.gateway();
            // The pause keeps readers from spinning if only the wait fails; their own fetches report other errors.
            watch = new TailWatch(reader.topic().user(),
                    gateway.onLoop(() -> reader.fetch(route, offsets, ReadOptions.MAX_BYTES, WAIT_MS))
                            .thenApply(Optional::of)
                            .exceptionallyCompose(_ -> gateway.pause(RetryPolicy.BACKGROUND.pauseMs(0))
                                    .thenApply(_ -> Optional.empty()))
                            .whenCompleteAsync((_, _) -> watches.remove(position), gateway.loop()));
            watches.put(position, watch);
        }
        boolean isOwn = watch.user().equals(reader.topic().user());
        return watch.fetched().thenApply(data -> data.filter(_ -> isOwn));
    }
}
