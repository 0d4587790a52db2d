package io.tidemark.broker.mirror.copy;

import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests that copying sends, and the versions of each that it can use. */
enum SourceApi {
    /** Before version 4 a request may create the topics that it names. */
    METADATA(ApiKeys.METADATA, 4, 12),
    FETCH_BY_NAME(ApiKeys.FETCH, 4, 12),
    FETCH_BY_ID(ApiKeys.FETCH, 13, 13),
    LIST_OFFSETS(ApiKeys.LIST_OFFSETS, 1, 6),
    /** Before version 3 only brokers may send it. */
    OFFSET_FOR_LEADER_EPOCH(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 3, 4);

    static final short UNSUPPORTED = -1;

    private final ApiKeys key;
    private final int oldest;
    private final int newest;

    SourceApi(ApiKeys key, int oldest, int newest) {
        this.key = key;
        this.oldest = oldest;
        this.newest = newest;
    }

    /** Returns the newest version that a broker has too, or {@link #UNSUPPORTED}. */
    short versionFor(ApiVersionsResponseData broker) {
        ApiVersionsResponseData.ApiVersion served = broker.apiKeys().find(key.id);
        return served == null || served.maxVersion() < oldest || served.minVersion() > newest ? UNSUPPORTED
                : (short) Math.min(newest, served.maxVersion());
    }

    @Override
    public String toString() {
        return "%s of a version from %d to %d".formatted(key.name, oldest, newest);
    }
}
