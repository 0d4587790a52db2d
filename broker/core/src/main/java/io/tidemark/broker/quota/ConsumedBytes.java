package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.common.quota.UsageMeter.Admission;
import io.tidemark.common.wire.RecordsRegion;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * Counts the bytes of Fetch responses. One that the meter does not admit is sent without its records, and does not count: the
 * client fetches them again after the delay.
 */
final class ConsumedBytes implements QuotaRule<FetchRequestData, FetchResponseData> {
    /** Reduces the size of the response to what the limit allows in a second, so that the client gets it evenly. */
    @Override
    public long onRequest(ApiRequest<FetchRequestData> request, MeteredLimit limit) {
        FetchRequestData body = request.body();
        body.setMaxBytes((int) Math.min(body.maxBytes(), Math.ceil(limit.perSecond())));
        return 0;
    }

    @Override
    public long onResponse(ApiRequest<FetchRequestData> request, FetchResponseData response,
            MeteredLimit limit) {
        Admission admission = limit.admit(
                response.size(new ObjectSerializationCache(), request.version()));
        if (!admission.isAdmitted())
            removeRecords(response);
        return admission.delayMs();
    }

    /**
     * Removes the records. In a session, the partitions' offsets remain, since the session does not send them again.
     * Without one, the response has no partitions, as in Kafka: a client must not take it for the end of a partition.
     */
    private static void removeRecords(FetchResponseData response) {
        for (FetchableTopicResponse topic : response.responses()) {
            for (PartitionData partition : topic.partitions()) {
                if (partition.records() instanceof RecordsRegion region)
                    region.release();
                partition.setRecords(MemoryRecords.EMPTY).setAbortedTransactions(null);
            }
        }
        if (response.sessionId() == FetchMetadata.INVALID_SESSION_ID)
            response.setResponses(List.of());
    }
}
