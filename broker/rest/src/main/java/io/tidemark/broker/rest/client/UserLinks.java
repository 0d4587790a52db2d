package io.tidemark.broker.rest.client;

import io.tidemark.broker.http.HttpLimits;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * All links of the gateway. The calls of one user share a few links to each broker, which close when they are idle. Owned by
 * the event loop.
 */
public final class UserLinks {
    /** Further calls of a user are pipelined on these, except those that wait at the broker. */
    private static final int MAX_SHARED_LINKS = 4;
    /** A first batch comes whole, whatever the limits of its fetch. */
    private static final int FETCHED_HEAP_SHARE = 32;
    private static final int MAX_IDLE_MS = 30_000;
    /** The time for a fenced broker to send its last responses. */
    private static final int FENCED_GRACE_MS = 1_000;

    private record LinkTarget(Delegation user, int broker) {}

    private record QuotaOfUser(String principal, int broker, short apiKey) {}

    private static final class PooledLink {
        final UserLink link;
        /** Whether a request waits at the broker, so that the responses to others would wait behind it. */
        boolean isWaiting;
        Shard.Timer idleTimer = () -> {};

        PooledLink(UserLink link) {
            this.link = link;
        }
    }

    private final Shard loop;
    private final Clock clock;
    private final LinkDialer dialer;
    private final RestMetrics metrics;
    /** All principals together may have twice as many links. */
    private final int maxPerPrincipal;
    private final long maxFetchedBytes;
    private final Set<UserLink> open = new HashSet<>();
    private final Map<String, Integer> countByPrincipal = new HashMap<>();
    private final Map<LinkTarget, List<PooledLink>> pools = new HashMap<>();
    /** A broker only mutes the connection of a user who exceeds a quota, and the next call could use another one. */
    private final Map<QuotaOfUser, Long> throttledUntilMs = new HashMap<>();

    public UserLinks(Shard loop, Clock clock, LinkDialer dialer, RestMetrics metrics, long heapBytes) {
        this.loop = loop;
        this.clock = clock;
        this.dialer = dialer;
        this.metrics = metrics;
        maxPerPrincipal = HttpLimits.forHeap(heapBytes).maxConnections();
        maxFetchedBytes = heapBytes / FETCHED_HEAP_SHARE;
    }

    /**
     * Opens a link that only the caller uses, and must close.
     *
     * @throws RestError if there are too many
     */
    public UserLink open(Delegation user, int broker) {
        if (open.size() >= 2 * maxPerPrincipal
                || countByPrincipal.getOrDefault(user.getPrincipalName(), 0) >= maxPerPrincipal)
            throw RestError.unavailable("This node has too many connections to brokers for HTTP clients.");
        UserLink link = new UserLink(loop, dialer, user, broker, maxFetchedBytes, this::onClosed);
        open.add(link);
        countByPrincipal.merge(user.getPrincipalName(), 1, Integer::sum);
        metrics.setLinks(open.size());
        return link;
    }

    private void onClosed(UserLink link) {
        open.remove(link);
        countByPrincipal.computeIfPresent(link.user().getPrincipalName(), (_, n) -> n == 1 ? null : n - 1);
        pools.computeIfPresent(new LinkTarget(link.user(), link.broker()), (_, pool) -> {
            pool.removeIf(each -> each.link.equals(link));
            return pool.isEmpty() ? null : pool;
        });
        metrics.setLinks(open.size());
    }

    /** Sends a request on a shared link, unless the user is above a quota for such requests. */
    <R extends ApiMessage> CompletableFuture<R> send(Delegation user, int broker, short version,
            ApiMessage request, Class<R> responseType) {
        QuotaOfUser quota = new QuotaOfUser(user.getPrincipalName(), broker, request.apiKey());
        Long untilMs = throttledUntilMs.get(quota);
        if (untilMs != null && untilMs > clock.monotonicMs())
            throw RestError.throttled(untilMs - clock.monotonicMs());
        boolean waits = request instanceof FetchRequestData fetch && fetch.maxWaitMs() > 0;
        PooledLink pooled = choose(new LinkTarget(user, broker), waits);
        pooled.isWaiting = waits;
        pooled.idleTimer.cancel();
        return pooled.link.send(version, request, responseType)
                .whenComplete((response, _) -> onResponse(pooled, quota,
                        response == null ? 0 : throttleMs(response)));
    }

    private PooledLink choose(LinkTarget target, boolean waits) {
        List<PooledLink> shared = pools.getOrDefault(target, List.of()).stream()
                .filter(each -> !each.isWaiting).toList();
        Optional<PooledLink> best = shared.stream().min(Comparator.comparingInt(each -> each.link.load()));
        if (best.isPresent()
                && (best.get().link.load() == 0 || (!waits && shared.size() >= MAX_SHARED_LINKS)))
            return best.get();
        PooledLink added = new PooledLink(open(target.user(), target.broker()));
        pools.computeIfAbsent(target, _ -> new ArrayList<>()).add(added);
        return added;
    }

    /** A muted link is closed, so that it does not hold up the user's other requests. */
    private void onResponse(PooledLink pooled, QuotaOfUser quota, int throttleMs) {
        if (throttleMs > 0) {
            long untilMs = throttledUntilMs.merge(quota, clock.monotonicMs() + throttleMs, Math::max);
            loop.schedule(untilMs - clock.monotonicMs(), () -> throttledUntilMs.remove(quota, untilMs));
        }
        pooled.isWaiting = throttleMs > 0;
        if (pooled.link.load() == 0)
            pooled.idleTimer = loop.schedule(throttleMs > 0 ? 0 : MAX_IDLE_MS, pooled.link::close);
    }

    private static int throttleMs(ApiMessage response) {
        return switch (response) {
            case ProduceResponseData produced -> produced.throttleTimeMs();
            case FetchResponseData fetched -> fetched.throttleTimeMs();
            case MetadataResponseData described -> described.throttleTimeMs();
            case ListOffsetsResponseData listed -> listed.throttleTimeMs();
            default -> 0;
        };
    }

    /** Ends the wait for brokers that the controllers have given up: one that hangs would not close its connections. */
    public void abandonFenced(IntPredicate isAlive) {
        if (open.stream().anyMatch(each -> !isAlive.test(each.broker())))
            loop.schedule(FENCED_GRACE_MS, () -> open.stream().filter(each -> !isAlive.test(each.broker()))
                    .toList().forEach(each -> each.onClosed("the broker is fenced")));
    }
}
