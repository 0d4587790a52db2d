package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Counts the bytes of ShareFetch responses with records. Such records are locked, and their delivery is counted: to drop
 * them, or to delay their acknowledgement, would let them reach the delivery limit. So the delay comes with the next
 * fetch, whose acknowledgements are applied, and which acquires nothing.
 */
final class ShareFetchBytes implements QuotaRule<ShareFetchRequestData, ShareFetchResponseData> {
    @Override
    public long onRequest(ApiRequest<ShareFetchRequestData> request, MeteredLimit limit) {
        ShareFetchRequestData body = request.body();
        // For example a request that renews locks, which must not be delayed.
        if (body.maxBytes() <= 0 || body.maxRecords() <= 0)
            return 0;
        long delayMs = limit.charge(0);
        if (delayMs > 0)
            body.setMaxBytes(0).setMaxWaitMs(0);
        else
            body.setMaxBytes((int) Math.min(body.maxBytes(), Math.ceil(limit.perSecond())));
        return delayMs;
    }

    @Override
    public long onResponse(ApiRequest<ShareFetchRequestData> request, ShareFetchResponseData response,
            MeteredLimit limit) {
        if (response.responses().stream().flatMap(each -> each.partitions().stream())
                .anyMatch(each -> !each.acquiredRecords().isEmpty()))
            limit.charge(response.size(new ObjectSerializationCache(), request.version()));
        return 0;
    }
}
