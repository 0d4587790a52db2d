package io.tidemark.broker.net.link;

import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Several requests about one transaction each, sent as one. Their responses wait for replicas, so the few requests that
 * a connection has in flight would otherwise limit the rate of transactions.
 */
sealed interface MergedRequest {
    /** Returns an empty request of the same kind, or null if that kind cannot be merged. */
    static @Nullable MergedRequest like(ApiMessage request) {
        return switch (request) {
            case WriteTxnMarkersRequestData markers when markers.markers().size() == 1 ->
                new MergedMarkers(new WriteTxnMarkersRequestData());
            case AddPartitionsToTxnRequestData additions when additions.transactions().size() == 1 ->
                new MergedAdditions(new AddPartitionsToTxnRequestData());
            default -> null;
        };
    }

    ApiMessage request();

    /** Adds a request, unless it is of another kind, or its result could not be told from that of an earlier one. */
    boolean add(ApiMessage part);

    /** Returns the response to one of the added requests. */
    ApiMessage responseTo(ApiMessage part, ApiMessage response);

    /** WriteTxnMarkers, which has a result for each producer id. */
    record MergedMarkers(WriteTxnMarkersRequestData request) implements MergedRequest {
        @Override
        public boolean add(ApiMessage part) {
            if (!(part instanceof WriteTxnMarkersRequestData one) || one.markers().size() != 1)
                return false;
            WritableTxnMarker marker = one.markers().getFirst();
            return request.markers().stream().noneMatch(each -> each.producerId() == marker.producerId())
                    && request.markers().add(marker);
        }

        @Override
        public ApiMessage responseTo(ApiMessage part, ApiMessage response) {
            long producerId = ((WriteTxnMarkersRequestData) part).markers().getFirst().producerId();
            return new WriteTxnMarkersResponseData().setMarkers(((WriteTxnMarkersResponseData) response)
                    .markers().stream().filter(each -> each.producerId() == producerId).toList());
        }
    }

    /**
     * AddPartitionsToTxn, which has a result for each transactional id. Its elements are copied, because each can be in
     * only one collection.
     */
    record MergedAdditions(AddPartitionsToTxnRequestData request) implements MergedRequest {
        @Override
        public boolean add(ApiMessage part) {
            if (!(part instanceof AddPartitionsToTxnRequestData one) || one.transactions().size() != 1)
                return false;
            AddPartitionsToTxnTransaction transaction = one.transactions().iterator().next();
            return request.transactions().find(transaction.transactionalId()) == null
                    && request.transactions().add(transaction.duplicate());
        }

        @Override
        public ApiMessage responseTo(ApiMessage part, ApiMessage response) {
            String id = ((AddPartitionsToTxnRequestData) part).transactions().iterator().next()
                    .transactionalId();
            AddPartitionsToTxnResponseData all = (AddPartitionsToTxnResponseData) response;
            AddPartitionsToTxnResponseData own = new AddPartitionsToTxnResponseData()
                    .setErrorCode(all.errorCode());
            AddPartitionsToTxnResult result = all.resultsByTransaction().find(id);
            if (result != null)
                own.resultsByTransaction().add(result.duplicate());
            return own;
        }
    }
}
