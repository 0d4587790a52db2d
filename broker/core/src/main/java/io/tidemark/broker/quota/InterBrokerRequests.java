package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;

/** Recognizes the requests between brokers, which are exempt from quotas if their sender has the rights of one. */
final class InterBrokerRequests {
    /** The first version of AddPartitionsToTxn that brokers send, and clients do not (KIP-890). */
    private static final short FIRST_WITH_BATCHES = 4;

    private InterBrokerRequests() {}

    static boolean includes(ApiRequest<?> request) {
        return switch (request.body()) {
            // The replica's id is in one of two fields, depending on the version; the other one is -1.
            case FetchRequestData fetch -> fetch.replicaId() >= 0 || fetch.replicaState().replicaId() >= 0;
            case ListOffsetsRequestData offsets -> offsets.replicaId() >= 0;
            case OffsetForLeaderEpochRequestData epochs -> epochs.replicaId() >= 0;
            case AddPartitionsToTxnRequestData _ -> request.version() >= FIRST_WITH_BATCHES;
            case WriteTxnMarkersRequestData _ -> true;
            case InitializeShareGroupStateRequestData _ -> true;
            case ReadShareGroupStateRequestData _ -> true;
            case WriteShareGroupStateRequestData _ -> true;
            case DeleteShareGroupStateRequestData _ -> true;
            case ReadShareGroupStateSummaryRequestData _ -> true;
            default -> false;
        };
    }
}
