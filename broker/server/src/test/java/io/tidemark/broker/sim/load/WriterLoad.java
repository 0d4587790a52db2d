package io.tidemark.broker.sim.load;

import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.SeededRandomness;
import java.util.concurrent.TimeUnit;

/**
 * What a writer tries to send, and how.
 *
 * @param batchBytes the largest size of a batch; the smallest is half of it
 * @param timeoutMs of its requests
 * @param timestampShiftMs how far the timestamps of its records are from the time
 */
record WriterLoad(int acks, int batchBytes, long bytesPerSecond, boolean isIdempotent, int timeoutMs,
        long timestampShiftMs) {

    /** The defaults of librdkafka. */
    WriterLoad(int acks, int batchBytes, long bytesPerSecond) {
        this(acks, batchBytes, bytesPerSecond, false, 30_000, 0);
    }

    /** Returns the same load from any kind of client. */
    WriterLoad ofAnyClient(SeededRandomness random) {
        int anyAcks = random.nextInt(3) - 1;
        return new WriterLoad(anyAcks, batchBytes, bytesPerSecond,
                anyAcks == ProduceRequest.ALL && random.oneIn(2), 5_000 * (1 + random.nextInt(6)),
                random.oneIn(2) ? 0 : TimeUnit.MINUTES.toMillis(30 - random.nextInt(3_000)));
    }

    WriterLoad withTimeout(int ms) {
        return new WriterLoad(acks, batchBytes, bytesPerSecond, isIdempotent, ms, timestampShiftMs);
    }

    WriterLoad idempotent() {
        return new WriterLoad(acks, batchBytes, bytesPerSecond, true, timeoutMs, timestampShiftMs);
    }
}
