package io.tidemark.broker.mirror.client;

import org.apache.kafka.common.protocol.ApiKeys;

/** A request to the source, and the versions in which its sender can use it. */
public record SourceApi(ApiKeys key, int oldest, int newest) {
    @Override
    public String toString() {
        return "%s of a version from %d to %d".formatted(key.name, oldest, newest);
    }
}
