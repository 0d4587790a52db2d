package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Queues requests for one broker of the source, and keeps several in flight. Callers bound the queue by awaiting their
 * responses. It never reconnects. Safe on any thread; a shard owns its state.
 */
final class RequestPipeline implements BrokerLink.Listener {
    /** How long the broker may be silent while requests are waiting. */
    private static final int TIMEOUT_MS = 20_000;

    private record Call<T>(short version, ApiMessage request, Function<ApiMessage, T> reader,
            CompletableFuture<T> result) {}

    private final Shard shard;
    private final String address;
    private final Queue<Call<?>> unsent = new ArrayDeque<>();
    private final Queue<Call<?>> unanswered = new ArrayDeque<>();
    private @Nullable RequestLink link;
    private Shard.@Nullable Timer deadline;
    private volatile @Nullable SyncFailure failure;

    RequestPipeline(Shard shard, SourceConnector connector, MirrorChanged mirror, Node broker) {
        this.shard = shard;
        address = broker.host() + ":" + broker.port();
        shard.execute(() -> guarded(
                () -> link = connector.open(shard, mirror, broker.host(), broker.port(), this)));
    }

    boolean isOpen() {
        return failure == null;
    }

    /** @param reader runs on the shard, while the records of the response are valid */
    <T> CompletableFuture<T> send(short version, ApiMessage request, Function<ApiMessage, T> reader) {
        Call<T> call = new Call<>(version, request, reader, new CompletableFuture<>());
        shard.execute(() -> {
            if (failure != null) {
                call.result().completeExceptionally(failure);
                return;
            }
            unsent.add(call);
            unanswered.add(call);
            if (unanswered.size() == 1)
                restartDeadline();
            guarded(this::flush);
        });
        return call.result();
    }

    @Override
    public void onConnected() {
        guarded(this::flush);
    }

    private void flush() {
        while (link != null && link.canSend() && !unsent.isEmpty()) {
            Call<?> call = unsent.remove();
            link.send(call.version(), call.request(), response -> guarded(() -> complete(call, response)));
        }
    }

    private <T> void complete(Call<T> call, ApiMessage response) {
        call.result().complete(call.reader().apply(response));
        unanswered.remove();
        restartDeadline();
        flush();
    }

    /** Requests repeat names from the source, and one that cannot be encoded must not halt the node. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            onClosed(e.toString());
        }
    }

    private void restartDeadline() {
        if (deadline != null)
            deadline.cancel();
        deadline = unanswered.isEmpty() ? null
                : shard.schedule(TIMEOUT_MS, () -> onClosed("no response within " + TIMEOUT_MS + " ms"));
    }

    @Override
    public void onClosed(String why) {
        failure = new SyncFailure("Failed to reach the source at " + address + ": " + why + ".");
        unanswered.forEach(each -> each.result().completeExceptionally(failure));
        unanswered.clear();
        unsent.clear();
        restartDeadline();
        if (link != null)
            link.close();
    }

    void close() {
        shard.dispatch(() -> onClosed("the mirror was changed, or the node is stopping"), () -> {});
    }
}
