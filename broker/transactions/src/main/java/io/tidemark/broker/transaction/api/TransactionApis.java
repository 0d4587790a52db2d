package io.tidemark.broker.transaction.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.cluster.MetadataApi;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.List;
import java.util.function.Supplier;

/** Creates the handlers of the keys that transaction coordinators serve. */
public final class TransactionApis {
    private TransactionApis() {}

    /** Returns one handler for each key. */
    public static List<ApiHandler<?, ?>> all(TransactionCoordinators transactions,
            Supplier<ClusterImage> images,
            ProducerIdBlocks producerIds, MetadataApi.TopicCreation creation) {
        return List.of(new InitProducerIdApi(producerIds, transactions),
                new AddPartitionsToTxnApi(transactions, images),
                new AddOffsetsToTxnApi(transactions, images, creation), new EndTxnApi(transactions),
                new DescribeTransactionsApi(transactions), new ListTransactionsApi(transactions));
    }
}
