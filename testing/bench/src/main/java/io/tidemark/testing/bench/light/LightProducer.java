package io.tidemark.testing.bench.light;

/** One library's producer for one topic. One thread sends. */
interface LightProducer extends AutoCloseable {
    /** Sends a record with a key of its own; {@code acknowledged} runs on another thread, unless the record fails. */
    void send(int partition, byte[] key, int valueBytes, Runnable acknowledged);

    /** Drops the records that have no answer yet. */
    @Override
    void close();
}
