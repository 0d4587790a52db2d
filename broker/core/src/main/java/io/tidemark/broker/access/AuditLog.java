package io.tidemark.broker.access;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.port.Clock;
import io.tidemark.common.text.Printable;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who was refused what, and who changed the cluster. The same refusal is logged once per {@value #REPEAT_S} s,
 * with the number of times that it occurred meanwhile. Safe on any thread.
 */
final class AuditLog {
    /** A logger of its own, so that an operator can send it elsewhere. */
    static final String LOGGER = "io.tidemark.audit";

    static final int REPEAT_S = 60;

    /** The most different refusals that are counted apart; further ones are only counted together. */
    static final int MAX_APART = 1_000;

    /** The longest line about a refusal, which any client can cause. A line about a change is never cut. */
    private static final int MAX_REFUSAL_CHARS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

    /** What makes two refusals the same. */
    private record Refusal(KafkaPrincipal principal, InetAddress host, String request, AccessRight missing) {}

    /**
     * How often a refusal occurred.
     *
     * @param loggedNanos when it was last logged
     * @param count how often since then
     * @param before how often between the last line and the one before it
     */
    private record Repeated(long loggedNanos, long count, long before) {
        Repeated again(long nowNanos) {
            return isOld(loggedNanos, nowNanos) ? new Repeated(nowNanos, 0, count)
                    : new Repeated(loggedNanos, count + 1, before);
        }
    }

    private final Clock clock;
    private final Consumer<String> refusals;
    private final Consumer<String> changes;
    private final Map<Refusal, Repeated> apart = new ConcurrentHashMap<>();
    private final AtomicLong together = new AtomicLong();
    private final AtomicLong lastRoomNanos;

    AuditLog(Clock clock) {
        this(clock, LOG::warn, LOG::info);
    }

    AuditLog(Clock clock, Consumer<String> refusals, Consumer<String> changes) {
        this.clock = clock;
        this.refusals = refusals;
        this.changes = changes;
        lastRoomNanos = new AtomicLong(clock.monotonicNanos());
    }

    /**
     * Logs that a client lacks a right which its request needs.
     *
     * @param request the name of the API
     */
    void refused(ClientAccess access, String request, AccessRight missing) {
        Refusal refusal = new Refusal(access.principal(), access.host(), request, missing);
        long nowNanos = clock.monotonicNanos();
        if (apart.size() >= MAX_APART && !apart.containsKey(refusal) && !makeRoom(nowNanos)) {
            together.incrementAndGet();
            return;
        }
        Repeated repeated = apart.compute(refusal,
                (_, known) -> known == null ? new Repeated(nowNanos, 0, 0) : known.again(nowNanos));
        if (repeated.count() == 0)
            logRefusal("%s from %s was refused: %s%s".formatted(request, access.host().getHostAddress(),
                    missing.missingFor(access.principal()),
                    repeated.before() == 0 ? ""
                            : ", and " + repeated.before() + " times more since the last line"));
    }

    private static boolean isOld(long thenNanos, long nowNanos) {
        return nowNanos - thenNanos >= TimeUnit.SECONDS.toNanos(REPEAT_S);
    }

    /** Forgets refusals that were not repeated lately, which takes a while and is therefore done seldom. */
    private boolean makeRoom(long nowNanos) {
        long before = lastRoomNanos.get();
        if (!isOld(before, nowNanos) || !lastRoomNanos.compareAndSet(before, nowNanos))
            return false;
        apart.values().removeIf(each -> isOld(each.loggedNanos(), nowNanos));
        long others = together.getAndSet(0);
        if (others > 0)
            refusals.accept(others + " more requests were refused, for too many causes to log each");
        return apart.size() < MAX_APART;
    }

    private void logRefusal(String line) {
        refusals.accept(Printable.of(line, MAX_REFUSAL_CHARS));
    }

    /** Logs one line for each change that a client makes. */
    void changed(ClientAccess client, String request, Stream<String> all) {
        changed(actor(client.principal(), client.host()), request, all);
    }

    /** Logs one line for each change. */
    void changed(String actor, String request, Stream<String> all) {
        all.forEach(each -> changes.accept(Printable.of(actor + ": " + request + " " + each)));
    }

    static String actor(KafkaPrincipal principal, InetAddress host) {
        return principal + " from " + host.getHostAddress();
    }
}
