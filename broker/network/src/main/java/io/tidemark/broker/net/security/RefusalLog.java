package io.tidemark.broker.net.security;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.FailedConnection;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.common.text.Printable;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs connections that the broker refuses, without filling the log: the first one of each cause and address at once,
 * and the number of further ones once per {@value #EVERY_MS} ms. Safe on any thread.
 */
public final class RefusalLog {
    static final int EVERY_MS = 60_000;

    /** The most pairs of a cause and an address that are logged apart; the others are summed up. */
    static final int MAX_APART = 100;

    /** Sentences may quote the client's input. */
    private static final int MAX_CHARS = 400;

    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);

    /** What is logged apart. */
    private record Key(String cause, InetAddress address) {}

    private record LastRefusal(String sentence, long atMs) {}

    private final Clock clock;
    private final Map<Key, LastRefusal> recent = new ConcurrentHashMap<>();
    private final Consumer<String> warnings;
    private final LogLimiter<Key>.Timed limiter;

    /** @param shard runs the periodic reports */
    public RefusalLog(Shard shard, Clock clock) {
        this(shard, clock, LOG::warn);
    }

    public RefusalLog(Shard shard, Clock clock, Consumer<String> warnings) {
        this.clock = clock;
        this.warnings = warnings;
        limiter = new LogLimiter<Key>(clock, EVERY_MS, MAX_APART).withTimer(shard::schedule, count -> warnings
                .accept("Refused %d connections from other addresses in %d s".formatted(count,
                        EVERY_MS / 1_000)));
    }

    /**
     * Records a refused connection.
     *
     * @param cause identifies the cause: one of a few constants, without the client's input
     * @param sentence names the cause and the remedy; may quote the client's input, but no secrets
     */
    public void add(String cause, InetAddress address, String sentence) {
        while (recent.size() > MAX_APART)
            recent.entrySet().stream().min(Comparator.comparingLong(each -> each.getValue().atMs()))
                    .ifPresent(oldest -> recent.remove(oldest.getKey()));
        String why = Printable.of(sentence, MAX_CHARS);
        recent.put(new Key(cause, address), new LastRefusal(why, clock.monotonicMs()));
        limiter.log(new Key(cause, address), suppressed -> {
            String from = address.getHostAddress();
            warnings.accept(suppressed == 0 ? "Refused a connection from %s: %s".formatted(from, why)
                    : "Refused %d more connections from %s in %d s, the last one: %s".formatted(
                            suppressed + 1,
                            from, EVERY_MS / 1_000, why));
        });
    }

    /** Returns the last refusal of each cause and address, for the latest of these. */
    public Stream<FailedConnection> recent() {
        return recent.entrySet().stream()
                .map(each -> FailedConnection.newBuilder()
                        .setAddress(each.getKey().address().getHostAddress())
                        .setReason(each.getValue().sentence())
                        .setAgoMs(clock.monotonicMs() - each.getValue().atMs()).build());
    }
}
