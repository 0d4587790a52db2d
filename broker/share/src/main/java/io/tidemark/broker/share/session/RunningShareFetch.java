package io.tidemark.broker.share.session;

import io.tidemark.broker.share.partition.AcquiredRange;
import io.tidemark.broker.share.partition.DetachedLocks;
import io.tidemark.broker.share.partition.SessionHoldings;
import io.tidemark.broker.share.partition.ShardSharePartitions;
import io.tidemark.broker.share.partition.ShareFetchPart;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.partition.TakenRecords;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A ShareFetch that takes records. It asks the shards of its partitions one after the other, so that it gets no more
 * than it wants, and does so again when one of them may have more.
 *
 * <pre>
 *   ASKING --all asked, nothing found--> WAITING --woken, or its time is up--> ASKING
 *      +--records, an error, or the last round--> DONE
 *      +--nothing found by a detached fetch, which responds--> WATCHING --woken, or its time is up--> DONE
 * </pre>
 *
 * <p>While last deliveries are due, each round first collects the {@link SessionHoldings} from all shards. Other
 * fetches do without that.
 *
 * <p>Owned by the shard of its session.
 */
public final class RunningShareFetch {
    /** The limits that the client has set. */
    public record Limits(int maxRecords, boolean isStrict, int batchSize, int minBytes, int maxBytes,
            int maxWaitMs) {}

    private enum State {
        ASKING, WAITING, WATCHING, DONE
    }

    private final Shard shard;
    private final SharePartitions partitions;
    private final ShareSession session;
    private final long owner;
    private final List<TopicIdPartition> wanted;
    private final Limits limits;
    private final Consumer<Map<TopicIdPartition, TakenRecords>> callback;
    private final Map<ShardSharePartitions, List<TopicIdPartition>> parts = new LinkedHashMap<>();
    private final Map<TopicIdPartition, TakenRecords> taken = new LinkedHashMap<>();
    private final Runnable waker = this::wake;
    private Runnable whenDone = () -> {};
    private Runnable watchers = () -> {};
    private Shard.Timer timer = () -> {};
    private State state = State.WAITING;
    private boolean isWoken;
    private boolean isLast;

    /** Whether this round has found that the session holds no records. */
    private boolean allowsLastDelivery;

    /** Whether a shard calls the waker. */
    private boolean isRegistered;

    /**
     * Creates a fetch.
     *
     * @param owner of the records: the session, or one of the {@link DetachedLocks}
     * @param wanted the partitions, in the order in which they are asked
     * @param callback called once with what was found, which it takes over
     */
    public RunningShareFetch(SharePartitions partitions, ShareSession session, long owner,
            List<TopicIdPartition> wanted, Limits limits,
            Consumer<Map<TopicIdPartition, TakenRecords>> callback) {
        this.shard = session.shard();
        this.partitions = partitions;
        this.session = session;
        this.owner = owner;
        this.wanted = wanted;
        this.limits = limits;
        this.callback = callback;
    }

    void begin(Runnable newWhenDone) {
        whenDone = newWhenDone;
        for (TopicIdPartition each : wanted)
            parts.computeIfAbsent(partitions.of(each), _ -> new ArrayList<>()).add(each);
        isLast = limits.maxWaitMs() <= 0 || wanted.isEmpty();
        if (!isLast)
            timer = shard.schedule(limits.maxWaitMs(), this::answerNow);
        session.onFetchBegun(this);
        again();
    }

    int maxWaitMs() {
        return limits.maxWaitMs();
    }

    /** Runs a task on the shard of the fetch. Called on any shard. */
    void dispatch(Runnable task) {
        shard.dispatch(task, () -> {
            // The shard is overloaded or closed; the timer ends the wait.
        });
    }

    /** Ends the wait: takes what there is. */
    void answerNow() {
        isLast = true;
        again();
    }

    /** Called on any shard. Other sessions may be asking the same partition, so this one asks in a task of its own. */
    private void wake() {
        try {
            shard.execute(this::again);
        } catch (RejectedExecutionException full) {
            // The shard is overloaded or closed; the timer ends the wait.
        }
    }

    void again() {
        isWoken = true;
        if (state == State.WAITING)
            ask();
        else if (state == State.WATCHING)
            end();
    }

    /** Runs a task when this fetch is done. */
    void watch(Runnable watcher) {
        Runnable earlier = watchers;
        watchers = () -> {
            earlier.run();
            watcher.run();
        };
    }

    // ---- a round

    private void ask() {
        state = State.ASKING;
        isWoken = false;
        allowsLastDelivery = false;
        List<ShardSharePartitions> shards = List.copyOf(parts.keySet());
        if (session.expectsLastDelivery())
            collectHoldings(shards, 0, SessionHoldings.NONE);
        else
            ask(shards, 0, isLast);
    }

    private void collectHoldings(List<ShardSharePartitions> shards, int index, SessionHoldings earlier) {
        if (state != State.ASKING)
            return;
        if (index == shards.size()) {
            askUnlessHolding(shards, earlier);
            return;
        }
        ShardSharePartitions on = shards.get(index);
        List<TopicIdPartition> ofShard = parts.getOrDefault(on, List.of());
        on.shard().dispatch(() -> {
            SessionHoldings all = earlier
                    .plus(on.holdings(session.groupId(), session.id(), ofShard));
            shard.dispatch(() -> collectHoldings(shards, index + 1, all), () -> {
                // The session's shard is closed.
            });
        }, () -> askUnlessHolding(shards, SessionHoldings.UNKNOWN));
    }

    /** A fetch that takes nothing needs no waker: the request with the acknowledgements wakes it. */
    private void askUnlessHolding(List<ShardSharePartitions> shards, SessionHoldings holdings) {
        if (holdings.mustAcknowledgeFirst()) {
            asked(isLast);
            return;
        }
        allowsLastDelivery = holdings.isLastDeliveryDue();
        session.expectLastDelivery(allowsLastDelivery);
        ask(shards, 0, isLast);
    }

    private void ask(List<ShardSharePartitions> shards, int index, boolean isLastRound) {
        ShareFetchPart part = index == shards.size() ? null : part(shards.get(index), isLastRound);
        if (part == null || part.maxRecords() <= 0 || part.maxBytes() <= 0 || session.isEnded()
                || taken.values().stream().anyMatch(TakenRecords::isIsolated)) {
            asked(isLastRound);
            return;
        }
        ShardSharePartitions on = shards.get(index);
        on.shard().dispatch(() -> {
            Map<TopicIdPartition, TakenRecords> found = on.take(part);
            if (found.isEmpty() && !isLastRound)
                on.awaitMore(part, waker);
            shard.dispatch(() -> found(found, shards, index, isLastRound), () -> {
                // The session's shard is closed: the session's end releases the records.
            });
        }, () -> ask(shards, index + 1, isLastRound));
    }

    private ShareFetchPart part(ShardSharePartitions on, boolean isLastRound) {
        long records = taken.values().stream().flatMap(each -> each.acquired().stream())
                .mapToLong(AcquiredRange::count).sum();
        int bytes = taken.values().stream().mapToInt(TakenRecords::bytes).sum();
        int minBytes = (limits.minBytes() + parts.size() - 1) / parts.size();
        return new ShareFetchPart(session.groupId(), session.id(), owner, parts.getOrDefault(on, List.of()),
                (int) Math.max(0, limits.maxRecords() - records), limits.isStrict(), limits.batchSize(),
                minBytes,
                limits.maxBytes() - bytes, records == 0, isLastRound || DetachedLocks.isOwner(owner),
                allowsLastDelivery);
    }

    private void found(Map<TopicIdPartition, TakenRecords> found, List<ShardSharePartitions> shards,
            int index,
            boolean isLastRound) {
        isRegistered |= found.isEmpty() && !isLastRound;
        if (state == State.ASKING) {
            taken.putAll(found);
            ask(shards, index + 1, isLastRound);
        } else {
            found.values().forEach(TakenRecords::release);
            unregister();
        }
    }

    private void asked(boolean isLastRound) {
        boolean isDeferred = taken.values().removeIf(TakenRecords::isDeferred);
        if (isDeferred)
            session.expectLastDelivery(true);
        if (isDeferred && taken.isEmpty())
            ask();
        else if (!taken.isEmpty() || isLastRound)
            end();
        else if (isWoken)
            ask();
        else if (DetachedLocks.isOwner(owner))
            respond(State.WATCHING);
        else
            state = State.WAITING;
    }

    private void respond(State next) {
        state = next;
        whenDone.run();
        callback.accept(taken);
    }

    /**
     * Ends it with what it has. A request on a closed connection needs that too, since it holds memory until it is
     * answered. Records that are acquired meanwhile are released by the session.
     */
    void end() {
        if (state == State.DONE)
            return;
        boolean hasResponded = state == State.WATCHING;
        state = State.DONE;
        timer.cancel();
        unregister();
        session.onFetchDone(this);
        if (!hasResponded)
            respond(State.DONE);
        watchers.run();
    }

    private void unregister() {
        if (isRegistered)
            parts.keySet()
                    .forEach(on -> on.shard().dispatch(() -> on.awaitNoMore(part(on, true), waker), () -> {
                        // The shard is closed, or wakes it once more to no effect.
                    }));
    }
}
