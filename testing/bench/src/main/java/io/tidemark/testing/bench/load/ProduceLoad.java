package io.tidemark.testing.bench.load;

import org.apache.kafka.common.record.internal.CompressionType;

/**
 * The work of idempotent producers that write with acks=all. A run ends at the first of its two limits.
 *
 * @param valueBytes the size of each record's value
 * @param batchBytes the size up to which a batch is filled before compression; it has at least one record
 * @param producers the number of producers
 * @param style where each producer writes, and how
 * @param requestsPerS the rate of all producers together; infinite for as many as the nodes accept
 * @param maxBytes the limit of the values of all records
 * @param maxSeconds the limit of the time in which requests are sent
 * @param compression the codec of the batches
 */
public record ProduceLoad(int valueBytes, int batchBytes, int producers, Style style, double requestsPerS,
        double maxBytes, double maxSeconds, CompressionType compression) {
    /** The default {@code batch.size} of Kafka's producer. */
    public static final int DEFAULT_BATCH_BYTES = 16 << 10;

    private static final double UNLIMITED = Double.POSITIVE_INFINITY;

    /** How a producer uses partitions and connections. */
    public enum Style {
        /**
         * As Kafka's producer under load: a connection to each leader, a batch for each of its partitions in a request,
         * and five requests in flight.
         */
        PIPELINED(5),

        /** To one partition, and each request after the response to the last. */
        SYNCHRONOUS(1);

        private final int maxInFlight;

        Style(int maxInFlight) {
            this.maxInFlight = maxInFlight;
        }

        int maxInFlight() {
            return maxInFlight;
        }
    }

    /** Pipelined producers of full batches, as yet without a limit. */
    public static ProduceLoad batches(int valueBytes, int batchBytes, int producers) {
        return new ProduceLoad(valueBytes, batchBytes, producers, Style.PIPELINED, UNLIMITED, UNLIMITED,
                UNLIMITED, CompressionType.NONE);
    }

    /** Synchronous producers of one record at a time, as yet without a limit. */
    public static ProduceLoad singleRecords(int valueBytes, int producers) {
        return new ProduceLoad(valueBytes, 0, producers, Style.SYNCHRONOUS, UNLIMITED, UNLIMITED, UNLIMITED,
                CompressionType.NONE);
    }

    public ProduceLoad atRequestsPerS(double rate) {
        return new ProduceLoad(valueBytes, batchBytes, producers, style, rate, maxBytes, maxSeconds,
                compression);
    }

    public ProduceLoad upToMegabytes(double megabytes) {
        return new ProduceLoad(valueBytes, batchBytes, producers, style, requestsPerS, megabytes * 1e6,
                maxSeconds, compression);
    }

    public ProduceLoad upToSeconds(double seconds) {
        return new ProduceLoad(valueBytes, batchBytes, producers, style, requestsPerS, maxBytes, seconds,
                compression);
    }

    public ProduceLoad compressedWith(CompressionType codec) {
        return new ProduceLoad(valueBytes, batchBytes, producers, style, requestsPerS, maxBytes, maxSeconds,
                codec);
    }
}
