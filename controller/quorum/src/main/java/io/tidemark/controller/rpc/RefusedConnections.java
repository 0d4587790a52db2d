package io.tidemark.controller.rpc;

import io.netty.channel.EventLoop;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.text.Printable;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import java.net.SocketAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs the connections that the port closes, without filling the log: the first one is logged at once, and
 * those that follow are summed up in one line per {@value #EVERY_MS} ms as long as there are any. Confined to the
 * event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A report that is cancelled belongs to a node that is stopping.
final class RefusedConnections {
    static final int EVERY_MS = 10_000;

    /** Reasons quote the peer's input. */
    private static final int MAX_REASON_CHARS = 160;

    private static final Logger LOG = LoggerFactory.getLogger(RefusedConnections.class);

    private final EventLoop loop;
    private final RpcCounters counters;
    private final LogLimiter<String>.Timed limiter;
    private final Map<Refusal, Integer> unreported = new EnumMap<>(Refusal.class);

    RefusedConnections(EventLoop loop, RpcCounters counters) {
        this.loop = loop;
        this.counters = counters;
        limiter = new LogLimiter<String>(loop.ticker()::nanoTime, EVERY_MS, 1)
                .withTimer((delayMs, task) -> loop.schedule(task, delayMs, TimeUnit.MILLISECONDS), _ -> {});
    }

    /** Records a connection that was closed or is about to be. Safe on any thread. */
    void add(Refusal refusal, @Nullable SocketAddress remote, @Nullable String reason) {
        counters.add(refusal);
        if (loop.inEventLoop())
            log(refusal, remote, reason);
        else
            loop.execute(() -> log(refusal, remote, reason));
    }

    private void log(Refusal refusal, @Nullable SocketAddress remote, @Nullable String reason) {
        unreported.merge(refusal, 1, Integer::sum);
        String last = remote + ", " + Printable.of(String.valueOf(reason), MAX_REASON_CHARS);
        limiter.log("closed", suppressed -> report(suppressed == 0, last));
    }

    private void report(boolean isSingle, String last) {
        String counts = unreported.entrySet().stream().map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
        unreported.clear();
        if (isSingle)
            LOG.warn("Closed a connection to the controller listener ({}): {}", counts, last);
        else
            LOG.warn("Closed connections to the controller listener in the last {} s ({}); the last one: {}",
                    EVERY_MS / 1_000, counts, last);
    }
}
