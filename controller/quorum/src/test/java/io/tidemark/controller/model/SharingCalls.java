package io.tidemark.controller.model;

import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CommittedEntry;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.controller.call.SnapshotChunk;
import io.tidemark.controller.sim.RaftSnapshot;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The calls of a broker that leaves the partitions to the {@link SharedReplay}. The controller sends it all entries and
 * all pieces of a snapshot, as to any broker. They lose their topics and partitions on arrival, and the broker's shard
 * is charged for the replay that it is spared. On that shard.
 */
final class SharingCalls implements ControllerCalls {
    /** What it costs to load a snapshot, in calls for each of its bytes. */
    private static final long LOADING_CALLS_PER_BYTE = 4;

    private final ControllerCalls network;
    private final Shard shard;
    private final SharedReplay replay;
    private final WorkMeter meter;

    SharingCalls(ControllerCalls network, Shard shard, SharedReplay replay, WorkMeter meter) {
        this.network = network;
        this.shard = shard;
        this.replay = replay;
        this.meter = meter;
    }

    @Override
    public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        network.call(nodeId, request, timeoutMs, outcome -> {
            if (!(outcome instanceof Outcome.Answered<Message>(PullResponse response))) {
                callback.accept(outcome);
            } else if (response.hasSnapshot() && !response.getSnapshot().getLast()) {
                PullRequest next = nextPiece((PullRequest) request, response.getSnapshot());
                shard.schedule(loadingMs(response.getSnapshot()),
                        () -> call(nodeId, next, timeoutMs, callback));
            } else {
                callback.accept(new Outcome.Answered<>(abridge(response)));
            }
        });
    }

    @Override
    public void disconnect(int nodeId) {
        network.disconnect(nodeId);
    }

    private static PullRequest nextPiece(PullRequest request, SnapshotChunk last) {
        return request.toBuilder().setSnapshotEndOffset(last.getEndOffset())
                .setSnapshotPosition(last.getPosition() + last.getBytes().size()).build();
    }

    private static long loadingMs(SnapshotChunk piece) {
        return TimeUnit.NANOSECONDS
                .toMillis(piece.getBytes().size() * LOADING_CALLS_PER_BYTE * WorkMeter.NANOS_PER_CALL);
    }

    private PullResponse abridge(PullResponse response) {
        PullResponse.Builder abridged = response.toBuilder().clearEntries();
        for (CommittedEntry each : response.getEntriesList()) {
            abridged.addEntries(replay.at(each.getOffset()).entry());
            meter.charge(replay.at(each.getOffset()).calls());
        }
        if (response.hasSnapshot())
            abridged.getSnapshotBuilder().setPosition(0)
                    .setBytes(RaftSnapshot
                            .bytesOf(replay.at(response.getSnapshot().getEndOffset() - 1).after()));
        return abridged.build();
    }
}
