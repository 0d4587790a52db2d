package io.tidemark.common.wire;

import org.apache.kafka.common.protocol.ApiKeys;

/** The API versions that the listeners of tests serve. */
public final class TestVersions {
    /** All stable versions that kafka-clients can read. */
    public static final ServedVersions STABLE = (apiKey, version) -> apiKey.isVersionEnabled(version, false);
    /** All versions that kafka-clients can read. */
    public static final ServedVersions ALL = ApiKeys::isVersionSupported;

    private TestVersions() {}
}
