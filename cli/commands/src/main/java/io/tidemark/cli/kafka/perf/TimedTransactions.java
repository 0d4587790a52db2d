package io.tidemark.cli.kafka.perf;

import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;

/** Divides a producer's records into transactions of one duration. Owned by the thread that sends. */
final class TimedTransactions {
    private final Producer<?, ?> producer;
    private final Clock clock;
    private final long durationNanos;
    private long beganNanos;

    /** Begins the first transaction. */
    TimedTransactions(Producer<?, ?> producer, Clock clock, long durationMs) {
        this.producer = producer;
        this.clock = clock;
        this.durationNanos = TimeUnit.MILLISECONDS.toNanos(durationMs);
        producer.initTransactions();
        begin();
    }

    void beforeSend() {
        if (clock.monotonicNanos() - beganNanos >= durationNanos) {
            commit();
            begin();
        }
    }

    void commit() {
        producer.commitTransaction();
    }

    private void begin() {
        producer.beginTransaction();
        beganNanos = clock.monotonicNanos();
    }
}
