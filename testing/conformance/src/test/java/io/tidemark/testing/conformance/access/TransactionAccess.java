package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.RecordAccess.TOPICS;
import static io.tidemark.testing.conformance.access.TestPrincipals.GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_TRANSACTIONAL_ID;
import static io.tidemark.testing.conformance.access.TestPrincipals.TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.TRANSACTIONAL_ID;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests about transactions. */
final class TransactionAccess {
    private static final byte TRANSACTION = 1;
    private static final long PRODUCER_ID = 4242;
    private static final int PATIENCE_MS = 10_000;

    private TransactionAccess() {}

    static List<AccessRequest> all() {
        List<AccessRequest> all = new ArrayList<>(List.of(
                AccessRequest.of(ApiKeys.FIND_COORDINATOR, 6, "of transactions",
                        new FindCoordinatorRequestData().setKeyType(TRANSACTION)
                                .setCoordinatorKeys(List.of(TRANSACTIONAL_ID, OTHER_TRANSACTIONAL_ID))),
                AccessRequest.of(ApiKeys.INIT_PRODUCER_ID, 5, "without transactions",
                        new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(1)),
                AccessRequest.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 5, "as a broker",
                        new AddPartitionsToTxnRequestData().setTransactions(verified())),
                AccessRequest.of(ApiKeys.WRITE_TXN_MARKERS, 1, "of nobody",
                        new WriteTxnMarkersRequestData().setMarkers(List.of(new WritableTxnMarker()
                                .setProducerId(PRODUCER_ID).setTopics(List.of(new WritableTxnMarkerTopic()
                                        .setName(TOPIC).setPartitionIndexes(List.of(9)))))))));
        for (String each : List.of(TRANSACTIONAL_ID, OTHER_TRANSACTIONAL_ID))
            all.addAll(of(each));
        all.add(AccessRequest.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, "of both",
                new DescribeTransactionsRequestData()
                        .setTransactionalIds(List.of(TRANSACTIONAL_ID, OTHER_TRANSACTIONAL_ID))));
        all.add(AccessRequest.of(ApiKeys.LIST_TRANSACTIONS, 1, "all", new ListTransactionsRequestData()));
        return all;
    }

    private static AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection verified() {
        var transactions = new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection();
        transactions.add(new AddPartitionsToTxnTransaction().setTransactionalId(TRANSACTIONAL_ID)
                .setProducerId(PRODUCER_ID).setVerifyOnly(true).setTopics(topics()));
        return transactions;
    }

    private static AddPartitionsToTxnTopicCollection topics() {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        for (String each : TOPICS)
            topics.add(new AddPartitionsToTxnTopic().setName(each).setPartitions(List.of(0)));
        return topics;
    }

    private static List<AccessRequest> of(String transactionalId) {
        return List.of(
                AccessRequest.of(ApiKeys.INIT_PRODUCER_ID, 5, transactionalId,
                        new InitProducerIdRequestData().setTransactionalId(transactionalId)
                                .setTransactionTimeoutMs(PATIENCE_MS)),
                AccessRequest.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 3, transactionalId,
                        new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(transactionalId)
                                .setV3AndBelowProducerId(PRODUCER_ID).setV3AndBelowTopics(topics())),
                AccessRequest.of(ApiKeys.ADD_OFFSETS_TO_TXN, 4, transactionalId,
                        new AddOffsetsToTxnRequestData().setTransactionalId(transactionalId)
                                .setProducerId(PRODUCER_ID).setGroupId(GROUP)),
                AccessRequest.of(ApiKeys.ADD_OFFSETS_TO_TXN, 4, transactionalId + " for a foreign group",
                        new AddOffsetsToTxnRequestData().setTransactionalId(transactionalId)
                                .setProducerId(PRODUCER_ID).setGroupId(OTHER_GROUP)),
                AccessRequest.of(ApiKeys.TXN_OFFSET_COMMIT, 5, transactionalId,
                        new TxnOffsetCommitRequestData().setTransactionalId(transactionalId).setGroupId(GROUP)
                                .setProducerId(PRODUCER_ID)
                                .setTopics(TOPICS.stream()
                                        .map(each -> new TxnOffsetCommitRequestTopic().setName(each)
                                                .setPartitions(
                                                        List.of(new TxnOffsetCommitRequestPartition())))
                                        .toList())),
                AccessRequest.of(ApiKeys.END_TXN, 4, transactionalId, new EndTxnRequestData()
                        .setTransactionalId(transactionalId).setProducerId(PRODUCER_ID)));
    }
}
