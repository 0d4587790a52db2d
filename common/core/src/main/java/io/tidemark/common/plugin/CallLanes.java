package io.tidemark.common.plugin;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the calls that run at once for each client; the others wait in order. Each of those belongs to a pending
 * request, so the limits of connections bound them. Safe on any thread.
 *
 * @param <C> a call
 */
final class CallLanes<C> {
    /** As many calls as Kafka's request handlers make at once, by default. */
    static final int WIDTH = 8;

    /** Accessed only within the map's atomic operations. */
    private final class Lane {
        private final SequencedSet<C> waiting = new LinkedHashSet<>();
        private int running;
    }

    private final Map<String, Lane> byClient = new ConcurrentHashMap<>();

    /** Returns whether the call may start now; otherwise {@link #leave} returns it later. */
    boolean enter(String client, C call) {
        AtomicBoolean mayStart = new AtomicBoolean();
        byClient.compute(client, (_, known) -> {
            Lane lane = known == null ? new Lane() : known;
            mayStart.set(lane.running < WIDTH);
            if (mayStart.get())
                lane.running++;
            else
                lane.waiting.add(call);
            return lane;
        });
        return mayStart.get();
    }

    /** Ends a running call, and returns the one that is to start in its place. */
    @Nullable
    C leave(String client) {
        AtomicReference<@Nullable C> next = new AtomicReference<>();
        byClient.computeIfPresent(client, (_, lane) -> {
            if (lane.waiting.isEmpty())
                lane.running--;
            else
                next.set(lane.waiting.removeFirst());
            return lane.running == 0 ? null : lane;
        });
        return next.get();
    }

    /** Removes a call if it still waits. */
    void withdraw(String client, C call) {
        byClient.computeIfPresent(client, (_, lane) -> {
            lane.waiting.remove(call);
            return lane;
        });
    }
}
