package io.tidemark.broker.rest.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.common.port.Shard;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/** Reads a partition for one call, a page at a time. Owned by the event loop; workers decode and render. */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks only complete other futures.
final class PartitionReader {
    /** How long a fetch waits for records that exist, but must first be loaded from a disk or from remote storage. */
    private static final int LOAD_WAIT_MS = 500;
    /** How long past its timeout a reader waits for such records. An empty reply would look like the end. */
    private static final int LOAD_GRACE_MS = 2_000;

    /** A rendered page. */
    private record RenderedPage(ByteBuffer bytes, int records, long nextOffset, long endOffset) {}

    private final PartitionRequests source;
    private final Gateway gateway;
    private final TailWatches tails;
    private final SchemaAccess schemas;
    private final RestCall call;
    private final ReadOptions options;
    private long offset;
    /** That of the latest fetch; -1 before the first. */
    private long endOffset = -1;
    private boolean isLoading;
    private Runnable endWait = () -> {};

    PartitionReader(PartitionRequests source, TailWatches tails, SchemaAccess schemas, RestCall call,
            ReadOptions options, long offset) {
        this.source = source;
        gateway = source.gateway();
        this.tails = tails;
        this.schemas = schemas;
        this.call = call;
        this.options = options;
        this.offset = offset;
        call.http().interrupted().thenRunAsync(() -> endWait.run(), gateway.loop());
    }

    boolean isInterrupted() {
        return call.http().interrupted().isDone();
    }

    /** Returns the next page, which is without records only after the timeout. Safe on any thread. */
    CompletableFuture<ByteBuffer> next(int timeoutMs, Function<RecordPage, JsonReplies.JsonContent> layout) {
        return gateway.onLoop(() -> poll(gateway.nowMs() + timeoutMs, layout));
    }

    private CompletableFuture<ByteBuffer> poll(long deadlineMs,
            Function<RecordPage, JsonReplies.JsonContent> layout) {
        return gateway.retrying(source.topic(), route -> read(route, deadlineMs, layout))
                .thenComposeAsync(page -> {
                    isLoading = page.nextOffset() == offset && offset < page.endOffset();
                    offset = page.nextOffset();
                    endOffset = page.endOffset();
                    gateway.metrics().count(RestMetrics.RecordEvent.READ, page.records());
                    boolean isOver = gateway.nowMs() >= deadlineMs + (offset < endOffset ? LOAD_GRACE_MS : 0);
                    return page.records() > 0 || isOver || isInterrupted() ? completedFuture(page.bytes())
                            : poll(deadlineMs, layout);
                }, gateway.loop());
    }

    private CompletableFuture<RenderedPage> read(TopicRoute route, long deadlineMs,
            Function<RecordPage, JsonReplies.JsonContent> layout) {
        boolean isAtEnd = endOffset >= 0 && offset >= endOffset;
        return (isAtEnd ? awaitRecords(route, deadlineMs)
                : CompletableFuture.<Optional<PartitionData>>completedFuture(Optional.empty()))
                .thenCompose(watched -> gateway.permits().run(route.leader(source.partition()),
                        () -> watched.map(CompletableFuture::completedFuture)
                                .orElseGet(() -> source.fetch(route, offset, options.maxBytes(),
                                        isLoading ? LOAD_WAIT_MS : 0))
                                .thenComposeAsync(data -> render(route, data, layout), gateway.workers())));
    }

    private CompletableFuture<Optional<PartitionData>> awaitRecords(TopicRoute route,
            long deadlineMs) {
        CompletableFuture<Optional<PartitionData>> woken = new CompletableFuture<>();
        endWait = () -> woken.complete(Optional.empty());
        Shard.Timer timeout = gateway.loop().schedule(isInterrupted() ? 0 : deadlineMs - gateway.nowMs(),
                endWait);
        tails.await(source, route, offset).thenAccept(woken::complete);
        return woken.whenComplete((_, _) -> {
            timeout.cancel();
            endWait = () -> {};
        });
    }

    private CompletableFuture<RenderedPage> render(TopicRoute route, PartitionData data,
            Function<RecordPage, JsonReplies.JsonContent> layout) {
        RecordPage page = RecordPage.of(source.partition(), data, offset, source.endOffset(data), options,
                options.renderer(route.name()));
        return page.renderer().prepare(schemas, call, page.records())
                .thenApplyAsync(_ -> new RenderedPage(JsonReplies.bytes(layout.apply(page)),
                        page.records().size(), page.nextOffset(), page.endOffset()), gateway.workers());
    }
}
