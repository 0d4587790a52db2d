package io.tidemark.testing.faults.ordering;

/** A record of the queue. The sequence numbers of each key rise in the order of the log. */
record KeyedRecord(String key, long sequence) {
    static KeyedRecord parse(String key, String value) {
        return new KeyedRecord(key, Long.parseLong(value));
    }

    String value() {
        return Long.toString(sequence);
    }

    @Override
    public String toString() {
        return key + " #" + sequence;
    }
}
