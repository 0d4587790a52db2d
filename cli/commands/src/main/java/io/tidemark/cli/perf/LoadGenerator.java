package io.tidemark.cli.perf;

import io.tidemark.common.port.Clock;
import java.time.Duration;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/**
 * Sends records through one producer and measures how long each takes from the moment when it was due to its
 * acknowledgement. Owned by one thread; the producer's thread records the latencies.
 */
final class LoadGenerator {
    /** Creates the records to send. */
    interface Source {
        /**
         * Creates a record.
         *
         * @param number the record's number in this run, from 0
         * @param dueNanos when it was to be sent
         */
        ProducerRecord<byte[], byte[]> record(long number, long dueNanos);
    }

    /** When a run ends, and its pace. */
    record Load(long records, Duration duration, Pace pace) {
        /** The part of one of several producers, which have the numbers from 0. */
        Load share(int producer, int producers) {
            long own = records / producers + (producer < records % producers ? 1 : 0);
            return new Load(own, duration, pace.share(producers));
        }
    }

    private final Producer<byte[], byte[]> producer;
    private final Source source;
    private final EarlyEnd end;
    private final Clock clock;

    LoadGenerator(Producer<byte[], byte[]> producer, Source source, EarlyEnd end, Clock clock) {
        this.producer = producer;
        this.source = source;
        this.end = end;
        this.clock = clock;
    }

    /** Sends records until the load's end, and waits until each was acknowledged or has failed. */
    void run(Load load, LatencyMeter meter) {
        long startNanos = clock.monotonicNanos();
        try {
            for (long number = 0; number < load.records(); number++) {
                long nowNanos = clock.monotonicNanos();
                long dueNanos = load.pace().dueNanos(number, startNanos, nowNanos);
                long elapsedNanos = Math.max(dueNanos - startNanos, nowNanos - startNanos);
                if (elapsedNanos >= load.duration().toNanos()
                        || end.await(Duration.ofNanos(dueNanos - nowNanos)))
                    break;
                send(source.record(number, dueNanos), dueNanos, meter);
            }
            producer.flush();
        } catch (KafkaException | IllegalStateException e) {
            if (!end.isRequested()) // Otherwise the producer was closed, since the command ends.
                end.fail(e);
        }
    }

    private void send(ProducerRecord<byte[], byte[]> record, long dueNanos, LatencyMeter meter) {
        var _ = producer.send(record, (_, problem) -> {
            if (problem == null)
                meter.record(clock.monotonicNanos() - dueNanos);
            else if (!end.isRequested())
                end.fail(problem);
        });
    }
}
