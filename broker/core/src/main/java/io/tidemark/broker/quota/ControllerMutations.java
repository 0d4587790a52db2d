package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.protocol.ApiMessage;

/** Applies the delay that the active controller has computed for a client that creates or deletes partitions. */
final class ControllerMutations implements QuotaRule<ApiMessage, ApiMessage> {
    @Override
    public long onResponse(ApiRequest<ApiMessage> request, ApiMessage response, MeteredLimit limit) {
        int delayMs = ThrottleTime.of(response);
        if (delayMs > 0)
            limit.delayed(delayMs);
        return delayMs;
    }
}
