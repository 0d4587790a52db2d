package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** Counts the bytes of Produce requests, which are appended in any case. */
final class ProducedBytes implements QuotaRule<ProduceRequestData, ProduceResponseData> {
    @Override
    public long onRequest(ApiRequest<ProduceRequestData> request, MeteredLimit limit) {
        return limit.charge(bytes(request));
    }

    private static int bytes(ApiRequest<ProduceRequestData> request) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        short headerVersion = ApiKeys.PRODUCE.requestHeaderVersion(request.version());
        return request.header().size(cache, headerVersion) + request.body().size(cache, request.version());
    }
}
