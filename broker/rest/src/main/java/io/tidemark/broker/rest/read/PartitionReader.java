package io.tidemark.broker.rest.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.broker.rest.read.RecordPage.PartitionProgress;
import io.tidemark.broker.rest.schema.SchemaAccess;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Reads a range of partitions for one call, a page at a time. A page comes from one leader. The leaders that may have records
 * take turns, and the others are watched meanwhile, so neither a backlog nor an error keeps other partitions waiting. Owned
 * by the event loop; workers decode and render.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks only complete other futures.
final class PartitionReader {
    /** How long a fetch waits for records that exist, but must first be loaded from a disk or from remote storage. */
    private static final int LOAD_WAIT_MS = 500;
    /** How long past its timeout a reader waits for such records. An empty reply would look like the end. */
    private static final int LOAD_GRACE_MS = 2_000;
    private static final long UNKNOWN = -1;
    private static final long NO_WATCH = 0;

    /** Writes a page, on a worker. */
    @FunctionalInterface
    interface PageLayout {
        /** Gets the offsets of all partitions before the page, and may change them. */
        void write(JsonGenerator json, RecordPage page, SortedMap<Integer, Long> offsets) throws IOException;
    }

    /** @param served the partitions of its records */
    private record RenderedPage(ByteBuffer bytes, int records, List<Integer> served,
            Map<Integer, PartitionProgress> progress) {}

    private static final class FollowedPartition {
        final int index;
        /** May be {@link PartitionRequests#EARLIEST} until the first fetch. */
        long offset;
        /** That of the latest fetch; unknown before the first, and after a watch has ended. */
        long endOffset = UNKNOWN;
        /** The number of the watch that waits at the offset. */
        long watch = NO_WATCH;

        FollowedPartition(int index, long offset) {
            this.index = index;
            this.offset = offset;
        }

        boolean isBehind() {
            return endOffset != UNKNOWN && offset < endOffset;
        }

        boolean mayHaveRecords() {
            return endOffset == UNKNOWN || offset < endOffset;
        }
    }

    private final PartitionRequests source;
    private final Gateway gateway;
    private final TailWatches tails;
    private final SchemaAccess schemas;
    private final RestCall call;
    private final Uuid topicId;
    private final PartitionRange range;
    /** Those that have had records in a page move to the end, so that the others come first in the next fetch. */
    private final SequencedMap<Integer, FollowedPartition> partitions = new LinkedHashMap<>();
    private int latestLeader;
    private long watches;
    private boolean isLoading;
    private Consumer<Optional<FetchedPartitions>> endWait = _ -> {};

    /** @param offsets where to begin; other partitions of the range begin at their earliest records */
    PartitionReader(PartitionRequests source, TailWatches tails, SchemaAccess schemas, RestCall call,
            Uuid topicId, PartitionRange range, Map<Integer, Long> offsets) {
        this.source = source;
        gateway = source.gateway();
        this.tails = tails;
        this.schemas = schemas;
        this.call = call;
        this.topicId = topicId;
        this.range = range;
        offsets.forEach((index, offset) -> partitions.put(index, new FollowedPartition(index, offset)));
        call.http().interrupted().thenRunAsync(() -> endWait.accept(Optional.empty()), gateway.loop());
    }

    boolean isInterrupted() {
        return call.http().interrupted().isDone();
    }

    Uuid topicId() {
        return topicId;
    }

    /** Returns the next page, which is without records only after the timeout. Safe on any thread. */
    CompletableFuture<ByteBuffer> next(ReadOptions options, PageLayout layout) {
        return gateway.onLoop(() -> poll(gateway.nowMs() + options.timeoutMs(), options, layout));
    }

    private CompletableFuture<ByteBuffer> poll(long deadlineMs, ReadOptions options, PageLayout layout) {
        return gateway.retrying(source.topic(), route -> read(route, deadlineMs, options, layout))
                .thenComposeAsync(page -> {
                    advance(page);
                    boolean isBehind = partitions.values().stream().anyMatch(FollowedPartition::isBehind);
                    boolean isOver = gateway.nowMs() >= deadlineMs + (isBehind ? LOAD_GRACE_MS : 0);
                    return page.records() > 0 || isOver || isInterrupted() ? completedFuture(page.bytes())
                            : poll(deadlineMs, options, layout);
                }, gateway.loop());
    }

    private void advance(RenderedPage page) {
        isLoading = true;
        page.progress().forEach((index, progress) -> {
            FollowedPartition partition = partition(index);
            isLoading &= progress.nextOffset() == partition.offset;
            partition.offset = progress.nextOffset();
            partition.endOffset = progress.endOffset();
        });
        page.served().forEach(each -> partitions.putLast(each, partition(each)));
        gateway.metrics().count(RestMetrics.RecordEvent.READ, page.records());
    }

    private FollowedPartition partition(int index) {
        return Objects.requireNonNull(partitions.get(index));
    }

    private CompletableFuture<RenderedPage> read(TopicRoute route, long deadlineMs, ReadOptions options,
            PageLayout layout) {
        NavigableMap<Integer, List<FollowedPartition>> byLeader = follow(route);
        byLeader.values().stream().filter(led -> !mayHaveRecords(led)).forEach(led -> watch(route, led));
        return (byLeader.values().stream().anyMatch(PartitionReader::mayHaveRecords)
                ? CompletableFuture.<Optional<FetchedPartitions>>completedFuture(Optional.empty())
                : awaitRecords(deadlineMs)).thenCompose(watched -> {
                    List<FollowedPartition> led = watched
                            .map(fetched -> fetched.offsets().keySet().stream().map(this::partition).toList())
                            .orElseGet(() -> nextTurn(byLeader));
                    led.forEach(each -> each.watch = NO_WATCH);
                    return gateway.permits().run(route.leader(led.getFirst().index),
                            () -> watched.map(CompletableFuture::completedFuture)
                                    .orElseGet(() -> fetch(route, led, options.maxBytes()))
                                    .thenCompose(fetched -> render(route, fetched, options, layout)));
                });
    }

    /** Adds the partitions that are new, and returns all by their leaders. */
    private NavigableMap<Integer, List<FollowedPartition>> follow(TopicRoute route) {
        if (!route.id().equals(topicId))
            throw PartitionRequests.outOfRange("The topic was deleted and created again.");
        List<Integer> known = range.in(route);
        known.forEach(each -> partitions.computeIfAbsent(each,
                _ -> new FollowedPartition(each, PartitionRequests.EARLIEST)));
        // The node that has sent the last event may have been ahead of this one.
        if (partitions.size() > known.size())
            throw RestError.unavailable("This node does not have all partitions of the last event id yet.");
        return partitions.values().stream().collect(Collectors
                .groupingBy(each -> route.partition(each.index).leaderId(), TreeMap::new,
                        Collectors.toList()));
    }

    private static boolean mayHaveRecords(List<FollowedPartition> led) {
        return led.stream().anyMatch(FollowedPartition::mayHaveRecords);
    }

    /** Returns the partitions of the next leader that may have records. After a timeout there is none, and any will do. */
    private List<FollowedPartition> nextTurn(NavigableMap<Integer, List<FollowedPartition>> byLeader) {
        Map.Entry<Integer, List<FollowedPartition>> next = Stream
                .concat(byLeader.tailMap(latestLeader, false).entrySet().stream(),
                        byLeader.entrySet().stream())
                .filter(each -> mayHaveRecords(each.getValue())).findFirst().orElseGet(byLeader::lastEntry);
        latestLeader = next.getKey();
        return next.getValue();
    }

    /** A watch can end while the client is busy. Its records are then dropped, since no budget counts them. */
    private void watch(TopicRoute route, List<FollowedPartition> led) {
        if (led.stream().allMatch(each -> each.watch != NO_WATCH))
            return;
        long watch = ++watches;
        led.forEach(each -> each.watch = watch);
        tails.await(source, route, offsetsOf(led)).thenAccept(fetched -> {
            List<FollowedPartition> unchanged = led.stream().filter(each -> each.watch == watch).toList();
            unchanged.forEach(each -> each.endOffset = UNKNOWN);
            if (!unchanged.isEmpty())
                endWait.accept(fetched.filter(_ -> unchanged.size() == led.size()));
        });
    }

    private CompletableFuture<Optional<FetchedPartitions>> awaitRecords(long deadlineMs) {
        CompletableFuture<Optional<FetchedPartitions>> woken = new CompletableFuture<>();
        endWait = woken::complete;
        Shard.Timer timeout = gateway.loop().schedule(isInterrupted() ? 0 : deadlineMs - gateway.nowMs(),
                () -> woken.complete(Optional.empty()));
        return woken.whenComplete((_, _) -> {
            timeout.cancel();
            endWait = _ -> {};
        });
    }

    private CompletableFuture<FetchedPartitions> fetch(TopicRoute route, List<FollowedPartition> led,
            int maxBytes) {
        List<Integer> unread = led.stream().filter(each -> each.offset == PartitionRequests.EARLIEST)
                .map(each -> each.index).toList();
        int maxWaitMs = isLoading && led.stream().anyMatch(FollowedPartition::isBehind) ? LOAD_WAIT_MS : 0;
        return source.resolve(route, unread, PartitionRequests.EARLIEST).thenCompose(earliest -> {
            earliest.forEach((index, offset) -> partition(index).offset = offset);
            return source.fetch(route, offsetsOf(led), maxBytes, maxWaitMs);
        });
    }

    private static SequencedMap<Integer, Long> offsetsOf(Iterable<FollowedPartition> some) {
        SequencedMap<Integer, Long> offsets = new LinkedHashMap<>();
        some.forEach(each -> offsets.put(each.index, each.offset));
        return offsets;
    }

    private CompletableFuture<RenderedPage> render(TopicRoute route, FetchedPartitions fetched,
            ReadOptions options, PageLayout layout) {
        Map<Integer, Long> before = offsetsOf(partitions.values());
        return completedFuture(fetched).thenComposeAsync(_ -> {
            RecordPage page = RecordPage.of(fetched, source::endOffset, options,
                    options.renderer(route.name()));
            // The error of a partition comes again, so it can wait while its leader has records in others.
            if (fetched.problem() != null && page.records().isEmpty() && page.progress().entrySet().stream()
                    .allMatch(
                            each -> Objects.equals(before.get(each.getKey()), each.getValue().nextOffset())))
                throw fetched.problem();
            return page.renderer().prepare(schemas, call, page.records()).thenApplyAsync(
                    _ -> new RenderedPage(
                            JsonReplies.bytes(json -> layout.write(json, page, new TreeMap<>(before))),
                            page.records().size(),
                            page.records().stream().map(FetchedRecord::partition).distinct().toList(),
                            page.progress()),
                    gateway.workers());
        }, gateway.workers());
    }
}
