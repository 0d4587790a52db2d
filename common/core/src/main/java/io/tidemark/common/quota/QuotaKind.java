package io.tidemark.common.quota;

/** The kinds of client quotas. */
public enum QuotaKind {
    /** Bytes of Produce requests per second. */
    PRODUCED_BYTES("producer_byte_rate"),
    /** Bytes of Fetch responses per second. */
    CONSUMED_BYTES("consumer_byte_rate"),
    /** The share of one thread's time that requests may take, in percent (KIP-124). */
    REQUEST_TIME("request_percentage"),
    /** Partitions created and deleted per second (KIP-599). */
    MUTATIONS("controller_mutation_rate"),
    /** New connections of an address per second (KIP-612). */
    CONNECTIONS("connection_creation_rate");

    private final String key;

    QuotaKind(String key) {
        this.key = key;
    }

    /** Returns the key that sets the limit in AlterClientQuotas. */
    public String key() {
        return key;
    }
}
