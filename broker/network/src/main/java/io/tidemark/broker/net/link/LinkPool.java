package io.tidemark.broker.net.link;

import io.tidemark.broker.net.link.LinkFailure.FailureKind;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Links to the brokers of this cluster, for this broker or for its users. A new link costs a TLS handshake and a login,
 * so requests share links, and a link that was given back stays open for a while.
 *
 * <p>A broker answers the requests of a link in their order. So a request that may wait at the broker does not
 * {@link #share} a link, but {@linkplain #borrow borrows} one for itself.
 *
 * <p>Owned by the shard.
 */
public final class LinkPool {
    /** Stands for a limit that the owner of the pool enforces in another way. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int MAX_IDLE_MS = 30_000;

    /** Opens the links of a pool. */
    @FunctionalInterface
    public interface LinkDialer {
        /** Starts to connect; returns null if the broker has no address. */
        @Nullable
        RequestLink open(int broker, BrokerLink.Listener listener);
    }

    /**
     * Links with the same target are interchangeable.
     *
     * @param user null for the requests of this broker itself
     */
    public record LinkTarget(int broker, @Nullable Delegation user) {
        private String principal() {
            return user == null ? "" : user.getPrincipalName();
        }
    }

    private final Shard shard;
    private final LinkDialer dialer;
    private final int maxPerPrincipal;
    private final int maxIdle;
    private final IntConsumer onCount;

    private final Map<RequestQueue, LinkTarget> open = new LinkedHashMap<>();
    private final Map<String, Integer> countByPrincipal = new HashMap<>();

    /** The open links that nobody has borrowed. */
    private final Map<LinkTarget, List<RequestQueue>> shared = new HashMap<>();

    /** The shared links that were given back without requests, the oldest first, each with the timer that closes it. */
    private final SequencedMap<RequestQueue, Shard.Timer> idle = new LinkedHashMap<>();

    /**
     * Creates a pool without links.
     *
     * @param maxPerPrincipal all principals together may have twice as many links
     * @param onCount gets the number of open links when it changes
     */
    public LinkPool(Shard shard, LinkDialer dialer, int maxPerPrincipal, int maxIdle, IntConsumer onCount) {
        this.shard = shard;
        this.dialer = dialer;
        this.maxPerPrincipal = maxPerPrincipal;
        this.maxIdle = maxIdle;
        this.onCount = onCount;
    }

    /** Opens a new link that only the caller uses. If that is impossible, the link has ended, and its requests fail. */
    public RequestQueue open(LinkTarget target) {
        shard.requireOwner(this);
        RequestQueue link = RequestQueue.toOwnCluster(shard, target.broker(), target.user(), this::forget);
        if (open.size() >= 2L * maxPerPrincipal
                || countByPrincipal.getOrDefault(target.principal(), 0) >= maxPerPrincipal)
            link.end(new LinkFailure(FailureKind.NO_ROOM, "this node has too many connections"));
        link.open(listener -> dialer.open(target.broker(), listener));
        if (link.isOpen()) {
            open.put(link, target);
            countByPrincipal.merge(target.principal(), 1, Integer::sum);
            onCount.accept(open.size());
        }
        return link;
    }

    /** Returns the link with the fewest requests. While all are busy, it opens further ones, up to a number. */
    public RequestQueue share(LinkTarget target, int maxLinks) {
        RequestQueue link = leastLoaded(target);
        if (link == null || (link.load() > 0 && sharedLinks(target).size() < maxLinks)) {
            link = open(target);
            offer(link);
        }
        endIdleTime(link);
        return link;
    }

    /** Returns a link without requests, which nobody else gets until it is {@linkplain #giveBack given back}. */
    public RequestQueue borrow(LinkTarget target) {
        RequestQueue link = leastLoaded(target);
        if (link == null || link.load() > 0)
            return open(target);
        withdraw(link);
        return link;
    }

    private List<RequestQueue> sharedLinks(LinkTarget target) {
        return shared.getOrDefault(target, List.of());
    }

    private @Nullable RequestQueue leastLoaded(LinkTarget target) {
        RequestQueue best = null;
        for (RequestQueue link : sharedLinks(target)) {
            if (best == null || link.load() < best.load())
                best = link;
        }
        return best;
    }

    /** Gives a link to no further caller until it is given back. */
    public void withdraw(RequestQueue link) {
        endIdleTime(link);
        LinkTarget target = open.get(link);
        if (target != null)
            shared.computeIfPresent(target,
                    (_, links) -> links.remove(link) && links.isEmpty() ? null : links);
    }

    /** Lets others use a link. If it has no requests, and gets none for a while, it is closed. */
    public void giveBack(RequestQueue link) {
        offer(link);
        if (!link.isOpen() || link.load() > 0)
            return;
        endIdleTime(link);
        idle.put(link, shard.schedule(MAX_IDLE_MS, () -> link.end("it was idle")));
        if (idle.size() > maxIdle)
            idle.firstEntry().getKey().end("too many links were idle");
    }

    private void offer(RequestQueue link) {
        LinkTarget target = open.get(link);
        if (target != null && !sharedLinks(target).contains(link))
            shared.computeIfAbsent(target, _ -> new ArrayList<>()).add(link);
    }

    private void endIdleTime(RequestQueue link) {
        Shard.Timer timer = idle.remove(link);
        if (timer != null)
            timer.cancel();
    }

    private void forget(RequestQueue link) {
        withdraw(link);
        LinkTarget target = open.remove(link);
        if (target == null)
            return;
        countByPrincipal.computeIfPresent(target.principal(), (_, count) -> count == 1 ? null : count - 1);
        onCount.accept(open.size());
    }

    /** Returns the open links to some brokers, including those that are borrowed. */
    public List<RequestQueue> linksTo(IntPredicate brokers) {
        return open.entrySet().stream().filter(link -> brokers.test(link.getValue().broker()))
                .map(Map.Entry::getKey).toList();
    }
}
