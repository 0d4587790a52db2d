package io.tidemark.broker.net.security;

import io.tidemark.common.port.Shard;
import io.tidemark.common.text.Printable;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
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

    /** The refused connections of one cause and address since the last line about them. */
    private static final class Repeated {
        private final AtomicLong count = new AtomicLong();
        private volatile String last = "";
    }

    private final Shard shard;
    private final Consumer<String> warnings;
    private final Map<Key, Repeated> apart = new ConcurrentHashMap<>();
    private final AtomicLong others = new AtomicLong();
    private final AtomicBoolean isReportDue = new AtomicBoolean();

    /** @param shard runs the periodic reports */
    public RefusalLog(Shard shard) {
        this(shard, LOG::warn);
    }

    public RefusalLog(Shard shard, Consumer<String> warnings) {
        this.shard = shard;
        this.warnings = warnings;
    }

    /**
     * Records a refused connection.
     *
     * @param cause identifies the cause: one of a few constants, without the client's input
     * @param sentence names the cause and the remedy; may quote the client's input, but no secrets
     */
    public void add(String cause, InetAddress address, String sentence) {
        scheduleReport();
        Key key = new Key(cause, address);
        Repeated known = apart.get(key);
        if (known != null) {
            known.last = sentence;
            known.count.incrementAndGet();
        } else if (apart.size() >= MAX_APART)
            others.incrementAndGet();
        else if (apart.putIfAbsent(key, new Repeated()) == null)
            warnings.accept("Refused a connection from %s: %s".formatted(address.getHostAddress(),
                    Printable.of(sentence, MAX_CHARS)));
        else
            add(cause, address, sentence);
    }

    private void scheduleReport() {
        if (isReportDue.get() || !isReportDue.compareAndSet(false, true))
            return;
        try {
            shard.schedule(EVERY_MS, this::report);
        } catch (RejectedExecutionException stopping) {
            isReportDue.set(false);
        }
    }

    /** Logs how many connections were refused since the last report, and forgets the causes that have ended. */
    private void report() {
        apart.forEach((key, repeated) -> {
            long count = repeated.count.getAndSet(0);
            if (count == 0)
                apart.remove(key);
            else
                warnings.accept(
                        "Refused %d more connections from %s in %d s, the last one: %s".formatted(count,
                                key.address().getHostAddress(), EVERY_MS / 1_000,
                                Printable.of(repeated.last, MAX_CHARS)));
        });
        long more = others.getAndSet(0);
        if (more > 0)
            warnings.accept(
                    "Refused %d connections from other addresses in %d s".formatted(more, EVERY_MS / 1_000));
        isReportDue.set(false);
        if (!apart.isEmpty())
            scheduleReport();
    }
}
