package io.tidemark.replication.objectstore;

import io.tidemark.common.port.Clock;
import io.tidemark.common.system.IoReason;
import io.tidemark.replication.record.DamagedLogException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether the object store works, and how much it is used. It logs a failure and its end, one line each. Thread-safe. */
public final class StoreHealth {
    private static final Logger LOG = LoggerFactory.getLogger(StoreHealth.class);

    /** A store that fails now and then is logged once in this time. */
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(5);

    /**
     * Requests have failed since the last one that succeeded.
     *
     * @param cause the message of the last failure
     * @param sinceNanos the time of the first one, by the monotonic clock
     */
    public record Outage(String cause, long sinceNanos) {}

    private final Clock clock;
    private final AtomicReference<@Nullable Outage> outage = new AtomicReference<>();
    private final AtomicBoolean isLogged = new AtomicBoolean();
    private final AtomicLong quietUntilNanos;
    private final LongAdder copiedBytes = new LongAdder();
    private final LongAdder fetchedBytes = new LongAdder();
    private final LongAdder pendingBytes = new LongAdder();
    private final LongAdder damagedSegments = new LongAdder();
    private final LongAdder failures = new LongAdder();

    public StoreHealth(Clock clock) {
        this.clock = clock;
        this.quietUntilNanos = new AtomicLong(clock.monotonicNanos());
    }

    /** The present outage, or null if the last request has succeeded. */
    public @Nullable Outage outage() {
        return outage.get();
    }

    /** The size of all uploaded segments. */
    public long copiedBytes() {
        return copiedBytes.sum();
    }

    /** The number of bytes of segments that were downloaded for consumers. */
    public long fetchedBytes() {
        return fetchedBytes.sum();
    }

    /** The size of the closed segments that the leaders have not uploaded yet. */
    public long pendingBytes() {
        return pendingBytes.sum();
    }

    /** The number of requests that have failed. */
    public long failures() {
        return failures.sum();
    }

    /** The number of remote segments that the leaders have found missing or damaged. */
    public long damagedSegments() {
        return damagedSegments.sum();
    }

    /** Adds to the number of damaged segments, or subtracts from it. */
    public void addDamaged(int segments) {
        damagedSegments.add(segments);
    }

    /** Counts an upload. */
    public void copied(long bytes) {
        copiedBytes.add(bytes);
    }

    /** Counts a download. */
    public void fetched(long bytes) {
        fetchedBytes.add(bytes);
    }

    /** Adds to the bytes that wait for their upload, or subtracts from them. */
    public void addPending(long bytes) {
        pendingBytes.add(bytes);
    }

    /** Returns the text of a failure for operators. */
    public static String describe(IOException failure) {
        return IoReason.of(failure);
    }

    /** Records a failure, unless the store is not its cause: an object may be deleted while somebody is reading it. */
    void failed(IOException cause) {
        if (cause instanceof NoSuchFileException || cause instanceof ReplacedLeaderException
                || cause instanceof DamagedLogException)
            return;
        failures.increment();
        String text = describe(cause);
        long nowNanos = clock.monotonicNanos();
        outage.updateAndGet(was -> new Outage(text, was == null ? nowNanos : was.sinceNanos));
        if (nowNanos - quietUntilNanos.get() < 0 || isLogged.getAndSet(true))
            return;
        quietUntilNanos.set(nowNanos + QUIET_NANOS);
        LOG.error(
                "The remote storage is failing; uploads and deletions are suspended, and reads of old"
                        + " records wait: {}",
                text);
    }

    void succeeded() {
        if (outage.get() != null && outage.getAndSet(null) != null && isLogged.getAndSet(false))
            LOG.info("The remote storage has recovered");
    }
}
