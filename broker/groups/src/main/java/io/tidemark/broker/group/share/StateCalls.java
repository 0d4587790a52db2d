package io.tidemark.broker.group.share;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Carries out the requests of coordinators to the store of states. Thread-safe.
 *
 * @param onResult called once for each request, on any thread, with the partitions that have errors; all others have
 *            succeeded
 */
public record StateCalls(ShareStateStore store,
        BiConsumer<ShareStateRequest, Map<SharePartitionId, Errors>> onResult)
        implements
            Consumer<ShareStateRequest> {
    @Override
    public void accept(ShareStateRequest request) {
        request.run(store, results -> {
            Map<SharePartitionId, Errors> failed = new HashMap<>(results);
            failed.values().removeIf(each -> each == Errors.NONE);
            onResult.accept(request, failed);
        });
    }
}
