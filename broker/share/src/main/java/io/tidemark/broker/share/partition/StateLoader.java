package io.tidemark.broker.share.partition;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.replication.request.FoundOffset;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the stored state of a share partition, and decides where a new group begins. Retries until it succeeds or is
 * cancelled. Owned by the shard.
 */
final class StateLoader {
    private static final Logger LOG = LoggerFactory.getLogger(StateLoader.class);

    private final SharePartitionId id;
    private final SourceLog log;
    private final SharePartition.Ports ports;
    private final Consumer<ShareState> onLoaded;
    private boolean isStateMissing;
    private boolean isCancelled;

    /** @param onLoaded called at most once, on the shard, with a state that has a start offset */
    StateLoader(SharePartitionId id, SourceLog log, SharePartition.Ports ports,
            Consumer<ShareState> onLoaded) {
        this.id = id;
        this.log = log;
        this.ports = ports;
        this.onLoaded = onLoaded;
    }

    void read() {
        if (!isCancelled)
            ports.store().read(id, log.leaderEpoch(), result -> ports.shard().execute(() -> onRead(result)));
    }

    void cancel() {
        isCancelled = true;
    }

    /** Whether the last read found no state, which the group's coordinator initializes before it assigns the partition. */
    boolean isStateMissing() {
        return isStateMissing;
    }

    /** Forgets that until the next read: the state of a new member may have been initialized since the last one. */
    void clearStateMissing() {
        isStateMissing = false;
    }

    private void onRead(ReadResult result) {
        if (isCancelled)
            return;
        isStateMissing = result instanceof ReadResult.Failed(Errors error) && error == Errors.INVALID_REQUEST;
        switch (result) {
            case ReadResult.Failed(Errors error) -> retry(error);
            case ReadResult.Found(ShareState found) when found.startOffset() == ShareState.UNDECIDED ->
                log.find(ports.rules().begin(id.groupId(), ports.clock().wallMs()),
                        start -> storeStart(found.stateEpoch(), start));
            case ReadResult.Found(ShareState found) -> onLoaded.accept(found);
        }
    }

    /** Stores where the group begins, so that a later leader does not skip what is written until then. */
    private void storeStart(int stateEpoch, FoundOffset start) {
        if (start.error() != Errors.NONE) {
            retry(start.error());
            return;
        }
        if (start.offset() < 0) {
            log.find(ShareGroupRules.LATEST, latest -> storeStart(stateEpoch, latest));
            return;
        }
        ShareState begun = new ShareState(stateEpoch, start.offset(), List.of());
        StateUpdate update = new StateUpdate(stateEpoch, log.leaderEpoch(), start.offset(), 0, List.of());
        ports.store().write(id, update, error -> ports.shard().execute(
                () -> onRead(
                        error == Errors.NONE ? new ReadResult.Found(begun) : new ReadResult.Failed(error))));
    }

    private void retry(Errors error) {
        LOG.debug("Failed to load the state of {}: {}", id, error);
        ports.shard().schedule(SharePartition.RETRY_MS, this::read);
    }
}
