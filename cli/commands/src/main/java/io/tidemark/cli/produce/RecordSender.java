package io.tidemark.cli.produce;

import io.tidemark.common.admin.records.MalformedLine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Sends records and counts the acknowledged ones. The command's thread calls {@link #send}, the producer's thread
 * counts, and a shutdown hook may call {@link #stop}.
 */
public final class RecordSender {
    /** The first record that failed, by its line. */
    public record Failure(long line, Exception cause) {
        /** Describes the result. After a timeout or a lost connection, the leader may have it. */
        public String outcome() {
            return cause instanceof RetriableException ? "was not acknowledged, but may have been written"
                    : "was not written";
        }
    }

    /**
     * The producer's {@code buffer.memory} counts only the bytes that it sends. It also keeps about 200 bytes of
     * objects for each record, so millions of short ones would fill the heap first.
     */
    static final int MAX_UNACKNOWLEDGED = 200_000;

    private final Producer<byte[], byte[]> producer;
    private final int partitions;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
    private volatile boolean isStopped;

    /**
     * Creates the sender.
     *
     * @param partitions the topic's number of partitions, since the producer would wait a minute for a partition that
     *             does not exist
     */
    public RecordSender(Producer<byte[], byte[]> producer, int partitions) {
        this.producer = producer;
        this.partitions = partitions;
    }

    /**
     * Whether further records are accepted; false after a failure, so that no record is written after a missing one.
     */
    public boolean isAccepting() {
        return !isStopped && failure.get() == null;
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Refuses a record for a partition that does not exist. */
    void check(ProducerRecord<byte[], byte[]> record) throws MalformedLine {
        Integer partition = record.partition();
        if (partition != null && partition >= partitions)
            throw new MalformedLine(
                    "is for partition " + partition + ", and the last one is " + (partitions - 1));
    }

    /** Sends a record; blocks while the producer's buffer is full, or too many records are unacknowledged. */
    public void send(long line, ProducerRecord<byte[], byte[]> record) throws MalformedLine {
        check(record);
        sendChecked(line, record);
    }

    void sendChecked(long line, ProducerRecord<byte[], byte[]> record) {
        long unacknowledged = sent.incrementAndGet() - acknowledged.get();
        try {
            var _ = producer.send(record, (_, problem) -> count(line, problem));
            if (unacknowledged >= MAX_UNACKNOWLEDGED)
                finish();
        } catch (IllegalStateException closed) {
            if (!isStopped)
                throw closed;
        }
    }

    private void count(long line, @Nullable Exception problem) {
        if (problem == null)
            acknowledged.incrementAndGet();
        else
            failure.compareAndSet(null, new Failure(line, problem));
    }

    /** Waits until all records were acknowledged or failed. */
    public void finish() {
        producer.flush();
    }

    /** Refuses further records, and waits up to {@code timeout} for those in flight. */
    public void stop(Duration timeout) {
        isStopped = true;
        producer.close(timeout);
    }

    /** The number of records that were passed to the producer. */
    long sent() {
        return sent.get();
    }

    long acknowledged() {
        return acknowledged.get();
    }

    public @Nullable Failure failure() {
        return failure.get();
    }
}
