package io.tidemark.broker.transaction.api;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.to;
import static io.tidemark.broker.api.TestRequests.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TestAccess;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.access.AccessRight;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ends transactions of producer 5 in partitions of broker 1. */
class WriteTxnMarkersApiTest {
    private static final long PRODUCER = TestTransactionCoordinator.PRODUCER;
    private static final int COORDINATOR_EPOCH = 3;

    @TempDir
    private Path root;
    private final TestTransactions transactions = new TestTransactions();
    private TestBroker broker;
    private Uuid id;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root, transactions);
        id = broker.topic("t", 2);
        broker.topic("__transaction_state", 1);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void write(int sequence) throws Exception {
        assertThat(tryWrite(sequence)).isEqualTo(Errors.NONE);
    }

    private Errors tryWrite(int sequence) throws Exception {
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("t", id, part(0, transactional(PRODUCER, 0, sequence))))
                        .setTransactionalId(TestTransactionCoordinator.ID));
        return error(response.responses().iterator().next().partitionResponses().getFirst());
    }

    private static WritableTxnMarker marker(long producerId, int epoch, int coordinatorEpoch, int version) {
        return new WritableTxnMarker().setProducerId(producerId).setProducerEpoch((short) epoch)
                .setTransactionResult(true)
                .setCoordinatorEpoch(coordinatorEpoch)
                .setTransactionVersion((byte) version);
    }

    private Errors end(WritableTxnMarker marker, String topic, int partition) throws Exception {
        marker.setTopics(List.of(
                new WritableTxnMarkerTopic().setName(topic).setPartitionIndexes(List.of(partition))));
        WriteTxnMarkersResponseData response = broker.sendAndReceive(ApiKeys.WRITE_TXN_MARKERS,
                marker.transactionVersion() > 0 ? 2 : 1,
                new WriteTxnMarkersRequestData().setMarkers(List.of(marker)));
        assertThat(response.markers().getFirst().producerId()).isEqualTo(marker.producerId());
        return Errors.forCode(
                response.markers().getFirst().topics().getFirst().partitions().getFirst().errorCode());
    }

    private Errors end(int epoch, int coordinatorEpoch, int version) throws Exception {
        return end(marker(PRODUCER, epoch, coordinatorEpoch, version), "t", 0);
    }

    private ProducerState producer() throws Exception {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics().add(new TopicRequest().setName("t").setPartitionIndexes(List.of(0)));
        DescribeProducersResponseData response = broker.sendAndReceive(ApiKeys.DESCRIBE_PRODUCERS, 0,
                request);
        return response.topics().getFirst().partitions().getFirst().activeProducers().getFirst();
    }

    @Test
    void markerOfSameEpochEndsTheTransaction() throws Exception {
        write(0);
        assertThat(producer().currentTxnStartOffset()).isZero();
        assertThat(end(0, COORDINATOR_EPOCH, 0)).isEqualTo(Errors.NONE);
        assertThat(producer().currentTxnStartOffset()).isEqualTo(-1);
        assertThat(producer().coordinatorEpoch()).isEqualTo(COORDINATOR_EPOCH);
        assertThat(end(0, COORDINATOR_EPOCH, 0)).isEqualTo(Errors.NONE);
        write(1);
        assertThat(producer().currentTxnStartOffset()).isEqualTo(3);
    }

    @Test
    void sequenceOfAnEndedTransactionIsNotAcknowledgedAgain() throws Exception {
        write(0);
        assertThat(tryWrite(0)).as("a retry").isEqualTo(Errors.NONE);
        end(marker(PRODUCER, 0, COORDINATOR_EPOCH, 0).setTransactionResult(false), "t", 0);
        assertThat(tryWrite(0)).isEqualTo(Errors.UNKNOWN_PRODUCER_ID);
    }

    @Test
    void transactionOfVersionTwoNeedsMarkerOfLaterEpoch() throws Exception {
        write(0);
        assertThat(end(0, COORDINATOR_EPOCH, 2)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(end(1, COORDINATOR_EPOCH, 2)).isEqualTo(Errors.NONE);
        assertThat(end(1, COORDINATOR_EPOCH, 2)).isEqualTo(Errors.NONE);
        assertThat(producer().producerEpoch()).isEqualTo(1);
        assertThat(end(0, COORDINATOR_EPOCH, 2)).isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void markerOfFencedCoordinatorIsRefused() throws Exception {
        write(0);
        assertThat(end(0, COORDINATOR_EPOCH, 0)).isEqualTo(Errors.NONE);
        write(1);
        assertThat(end(0, COORDINATOR_EPOCH - 1, 0)).isEqualTo(Errors.TRANSACTION_COORDINATOR_FENCED);
        assertThat(producer().currentTxnStartOffset()).isEqualTo(2);
    }

    @Test
    void markerIgnoresMaxMessageBytes() throws Exception {
        broker.topic("full", 1, Map.of("max.message.bytes", "0"));
        assertThat(end(marker(PRODUCER, 0, COORDINATOR_EPOCH, 0), "full", 0)).isEqualTo(Errors.NONE);
    }

    @Test
    void errorsAreReturnedForEachPartition() throws Exception {
        broker.topicOn("followed", TestBroker.OTHER, TestBroker.SELF);
        WritableTxnMarker good = marker(PRODUCER, 0, COORDINATOR_EPOCH, 0);
        assertThat(end(good, "none", 0)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(end(good, "t", 2)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(end(good, "t", -1)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(end(good, "followed", 0)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(end(marker(-1, 0, COORDINATOR_EPOCH, 0), "t", 0)).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(end(marker(PRODUCER, -1, COORDINATOR_EPOCH, 0), "t", 0)).isEqualTo(Errors.INVALID_REQUEST);
        WriteTxnMarkersResponseData empty = broker.sendAndReceive(ApiKeys.WRITE_TXN_MARKERS, 2,
                new WriteTxnMarkersRequestData());
        assertThat(empty.markers()).isEmpty();
    }

    @Test
    void markerForOffsetsIsPassedToTheGroupCoordinator() throws Exception {
        broker.topic("__consumer_offsets", 2);
        assertThat(end(marker(PRODUCER, 1, COORDINATOR_EPOCH, 2), "__consumer_offsets", 1))
                .isEqualTo(Errors.NONE);
        assertThat(transactions.coordinator.offsetsEnded).containsOnly(
                Map.entry(1, new TransactionEnd(PRODUCER, (short) 1, true, COORDINATOR_EPOCH, (short) 2)));
        assertThat(broker.endOf("__consumer_offsets", 1)).isZero();
    }

    @Test
    void onlyTheMarkersOfBrokersAreRoutine() {
        ClientAccess peer = TestAccess.of(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(),
                TestAccess.ALLOW_ALL);
        ClientAccess operator = TestAccess.of(peer.principal(), peer.host(),
                GrantedRights.of(AccessRight.onCluster(AclOperation.ALTER)));
        WriteTxnMarkersApi.MarkerAudit audit = new WriteTxnMarkersApi.MarkerAudit();
        assertThat(audit.isRoutine(sentBy(BrokerLink.CLIENT_ID), peer)).isTrue();
        assertThat(audit.isRoutine(sentBy("adminclient-1"), peer)).isFalse();
        assertThat(audit.isRoutine(sentBy(BrokerLink.CLIENT_ID), operator)).isFalse();
    }

    private static ApiRequest<WriteTxnMarkersRequestData> sentBy(String clientId) {
        return new ApiRequest<>(SimulatedClient.connection(), new RequestHeaderData().setClientId(clientId),
                new WriteTxnMarkersRequestData());
    }

    @Test
    void aStuckBrokerRefusesWhatConcernsThePartitionsThatItHasLost() throws Exception {
        broker.reassign(id, List.of(TestBroker.OTHER, TestBroker.SELF));
        broker.blockShard();
        assertThat(end(0, COORDINATOR_EPOCH, 0)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);

        CompletableFuture<Errors> verified = new CompletableFuture<>();
        transactions.verifier().addOrVerify(new TopicPartition("t", 0),
                new TransactionalProducer(TestTransactionCoordinator.ID, PRODUCER, (short) 0), false,
                verified::complete);
        assertThat(verified).isCompletedWithValue(Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
