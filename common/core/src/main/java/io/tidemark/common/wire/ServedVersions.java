package io.tidemark.common.wire;

import org.apache.kafka.common.protocol.ApiKeys;

/** The API versions that a listener serves. Called for every request, on any thread. */
@FunctionalInterface
public interface ServedVersions {
    /** Whether requests of {@code version} are served; a version that kafka-clients cannot read never is. */
    boolean serves(ApiKeys apiKey, short version);
}
