package io.tidemark.broker.transaction.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.coordinator.CoordinatorTopic;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.transaction.TransactionKeys;
import io.tidemark.broker.transaction.coordinator.CommitPauses;
import io.tidemark.broker.transaction.coordinator.DeletedTopicMarkers;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transaction.partition.InterruptedTransactions;
import io.tidemark.broker.transaction.partition.MarkerAppends;
import io.tidemark.broker.transaction.partition.MarkerAppends.OffsetTransactionCompletion;
import io.tidemark.broker.transaction.partition.MarkerSender;
import io.tidemark.broker.transaction.partition.TransactionVerifier;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterDelta;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;

/** The transactions that this broker coordinates, and those in the partitions that it leads. */
public final class TransactionService implements BrokerService {
    private final BrokerContext context;
    private final ProducerIdBlocks producerIds;
    private final TransactionVerifier verifier;
    private final MarkerAppends markers;
    private final TransactionCoordinators transactions;

    /** @param offsets ends transactions in the partitions of group coordinators */
    public TransactionService(BrokerContext context, OffsetTransactionCompletion offsets) {
        this.context = context;
        NodeConfig config = context.config();
        MetadataCache images = context.images();
        context.topics().defineInternal(Topic.TRANSACTION_STATE_TOPIC_NAME, context.config(),
                new CoordinatorTopic(config, TransactionKeys.TRANSACTION_STATE_LOG_SEGMENT_BYTES)
                        .withMinIsr(InternalTopicKeys.TRANSACTION_STATE_LOG_MIN_ISR)
                        .with(TopicConfig.COMPRESSION_TYPE_CONFIG, "uncompressed")
                        .with(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false").configs());
        producerIds = new ProducerIdBlocks(context.metadataShard(), config.nodeId(), images::ownBrokerEpoch,
                context.forwarding());
        verifier = new TransactionVerifier(config, context.replicas(), images, context.peers().get(),
                context.clock());
        markers = new MarkerAppends(images, context.replicas(), verifier, offsets, context.clock());
        transactions = new TransactionCoordinators(config, context.replicas(), images, context.clock(),
                context.io(),
                new MarkerSender(images, context.peers().get()), producerIds::next, context.budgets(),
                new DeletedTopicMarkers(images,
                        (request, done) -> context.forwarding().changeDeletedTopic(request,
                                AuditActor.CLUSTER, done)));
    }

    /** Passes on a producer id that nobody else has, or -1 if there is none in time. Safe on any thread. */
    public void nextProducerId(LongConsumer callback) {
        producerIds.next(callback);
    }

    /** A mirror's producers bring the ids of earlier eras with them. */
    @Override
    public void onDelta(ClusterDelta delta) {
        verifier.interrupted().onDelta(delta);
        if (delta.mirrorsChanged())
            producerIds.skipBelow(
                    Era.firstProducerId(Era.ofProducerId(delta.after().producerIds().nextProducerId())));
    }

    public CommitPauses commitPauses() {
        return transactions.commitPauses();
    }

    public InterruptedTransactions interrupted() {
        return verifier.interrupted();
    }

    /** Returns the verifier of transactional batches. */
    public TransactionVerification verifier() {
        return verifier;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return List.of(new InitProducerIdApi(producerIds, transactions),
                new AddPartitionsToTxnApi(transactions, context.images()),
                new AddOffsetsToTxnApi(transactions, context.images(), context.topics()),
                new EndTxnApi(transactions), new WriteTxnMarkersApi(markers),
                new DescribeTransactionsApi(transactions), new ListTransactionsApi(transactions));
    }
}
