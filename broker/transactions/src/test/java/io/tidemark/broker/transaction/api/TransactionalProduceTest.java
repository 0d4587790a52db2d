package io.tidemark.broker.transaction.api;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.idempotent;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static io.tidemark.broker.api.TestRequests.transactional;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verification of transactional batches, with the responses that Kafka returns. */
class TransactionalProduceTest {
    @TempDir
    private Path root;
    private final TestTransactions transactions = new TestTransactions();

    private TestBroker broker;
    private Uuid id;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root, transactions);
        id = broker.topic("t", 2);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private PartitionProduceResponse send(MemoryRecords records) throws Exception {
        return write(broker, BY_ID_VERSION, "t", id, 0, records);
    }

    private PartitionProduceResponse only(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().getFirst();
    }

    private PartitionProduceResponse sendInTransaction(int version, long producerId, int epoch, int sequence)
            throws Exception {
        MemoryRecords records = transactional(producerId, epoch, sequence);
        return only(broker.sendAndReceive(ApiKeys.PRODUCE, version,
                produce(-1, to("t", id, part(0, records)))
                        .setTransactionalId(TestTransactionCoordinator.ID)));
    }

    @Test
    void aPartitionWithoutMemoryForTheProducerIsNotAddedToItsTransaction() throws Exception {
        broker.close();
        broker = new TestBroker(Files.createDirectory(root.resolve("full")), transactions,
                "memory.budget.producers.bytes=1");
        id = broker.topic("t", 1);
        broker.topic("__transaction_state", 1);

        PartitionProduceResponse refused = sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 0);
        assertThat(error(refused)).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(refused.errorMessage()).contains("memory.budget.producers.bytes");
        assertThat(transactions.coordinator.hasPartitions()).isFalse();
        assertThat(error(send(idempotent(7, 0, 0)))).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(error(send(records(T0)))).isEqualTo(Errors.NONE);
    }

    @Test
    void isolatedLeaderSendsTheProducerAway() throws Exception {
        broker.topicElsewhere("__transaction_state");
        Uuid replicated = broker.topicOn("replicated", TestBroker.SELF, TestBroker.OTHER);
        broker.expireSession();
        MemoryRecords records = transactional(TestTransactionCoordinator.PRODUCER, 0, 0);
        PartitionProduceResponse refused = only(broker.sendAndReceive(ApiKeys.PRODUCE, 12,
                produce(-1, to("replicated", replicated, part(0, records)))
                        .setTransactionalId(TestTransactionCoordinator.ID)));
        assertThat(error(refused)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(refused.currentLeader().leaderId()).isEqualTo(-1);
        assertThat(broker.endOf("replicated", 0)).isZero();
    }

    @Test
    void olderProducersMustAddThePartition() throws Exception {
        broker.topic("__transaction_state", 1);
        assertThat(error(sendInTransaction(10, TestTransactionCoordinator.PRODUCER, 0, 0)))
                .isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(error(sendInTransaction(11, TestTransactionCoordinator.PRODUCER, 0, 0)))
                .isEqualTo(Errors.TRANSACTION_ABORTABLE);
        assertThat(broker.endOf("t", 0)).isZero();
        transactions.coordinator.add("t", 0);
        assertThat(error(sendInTransaction(10, TestTransactionCoordinator.PRODUCER, 0, 0)))
                .isEqualTo(Errors.NONE);
        assertThat(error(sendInTransaction(11, TestTransactionCoordinator.PRODUCER, 0, 1)))
                .isEqualTo(Errors.NONE);
    }

    @Test
    void produceAddsThePartitionForNewerProducers() throws Exception {
        broker.topic("__transaction_state", 1);
        PartitionProduceResponse early = sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 1, 0);
        assertThat(error(early)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(early.logStartOffset()).isEqualTo(-1);
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER + 1, 0, 0)))
                .isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 0)))
                .isEqualTo(Errors.NONE);
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 7)))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        PartitionProduceResponse again = sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 0);
        assertThat(error(again)).isEqualTo(Errors.NONE);
        assertThat(again.baseOffset()).isZero();
        assertThat(error(send(idempotent(TestTransactionCoordinator.PRODUCER, 0, 1))))
                .isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(broker.endOf("t", 0)).isEqualTo(1);
    }

    @Test
    void batchIsRetriedInOrderWhileTheLastTransactionEnds() throws Exception {
        broker.topic("__transaction_state", 1);
        assertThat(error(send(records(T0)))).isEqualTo(Errors.NONE);
        transactions.coordinator.isEnding = true;
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 0)))
                .isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        transactions.coordinator.isEnding = false;
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 1)))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 0)))
                .isEqualTo(Errors.NONE);
        assertThat(error(sendInTransaction(12, TestTransactionCoordinator.PRODUCER, 0, 1)))
                .isEqualTo(Errors.NONE);
    }
}
