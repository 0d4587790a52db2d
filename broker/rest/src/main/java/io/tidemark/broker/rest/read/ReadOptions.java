package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.call.RestCall;

/** How many records a client wants in a reply, how long it waits for the first, and how they are shown. */
public record ReadOptions(int maxRecords, int maxBytes, int timeoutMs, ShownFormat keys, ShownFormat values) {
    public static final int MAX_RECORDS = 1_000;
    public static final int MAX_BYTES = 1 << 20;
    public static final int MAX_TIMEOUT_MS = 30_000;
    public static final int DEFAULT_TIMEOUT_MS = 1_000;

    static ReadOptions of(RestCall call) {
        return new ReadOptions(call.parameter("max_records", 1, MAX_RECORDS, MAX_RECORDS),
                call.parameter("max_bytes", 1, MAX_BYTES, MAX_BYTES),
                call.parameter("timeout", 0, MAX_TIMEOUT_MS, DEFAULT_TIMEOUT_MS), format(call, "key_format"),
                format(call, "format"));
    }

    private static ShownFormat format(RestCall call, String name) {
        return call.parameter(name).map(text -> ShownFormat.parse(name, text)).orElse(ShownFormat.STRING);
    }

    /** Returns these options for a page that is no larger than some limits. */
    ReadOptions within(int records, int bytes, int waitMs) {
        return new ReadOptions(Math.min(maxRecords, records), Math.min(maxBytes, bytes), waitMs, keys,
                values);
    }

    public RecordRenderer renderer(String topic) {
        return new RecordRenderer(topic, keys, values);
    }
}
