package io.tidemark.broker.transaction.api;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.to;
import static io.tidemark.broker.api.TestRequests.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AwaitedTransactions;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transaction is open in partition t-1, whose topic was undeleted. Then its producer commits. */
class InterruptedTransactionsTest {
    private static final long PRODUCER = TestTransactionCoordinator.PRODUCER;

    private TestBroker broker;
    private Uuid id;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, new TestTransactions());
        id = broker.topic("t", 2);
        broker.topic("__transaction_state", 1);
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_ID_VERSION,
                produce(-1, to("t", id, part(1, transactional(PRODUCER, 0, 0))))
                        .setTransactionalId(TestTransactionCoordinator.ID));
        assertThat(error(response.responses().iterator().next().partitionResponses().getFirst()))
                .isEqualTo(Errors.NONE);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void aTransactionWhoseOutcomeWasLostTakesNoLaterOne() throws Exception {
        assertThat(isAbortedAfter(recovered(), deletion().addMarkers(marker(true)))).isTrue();
    }

    @Test
    void aRecoveredCommitCounts() throws Exception {
        assertThat(isAbortedAfter(recovered(), recovered().addMarkers(marker(true)))).isFalse();
    }

    @Test
    void anAwaitedTransactionIsLeftToItsCoordinator() throws Exception {
        assertThat(isAbortedAfter(recovered(PRODUCER))).isFalse();
    }

    @Test
    void aPartitionThatWasAddedLaterTakesNoKeptMarker() throws Exception {
        assertThat(isAbortedAfter(deletion().setPartitions(1).addMarkers(marker(false)))).isFalse();
    }

    private static PastDeletion.Builder deletion() {
        return PastDeletion.newBuilder().setName("t").setPartitions(2).setLeaderEpoch(9);
    }

    private static PastDeletion.Builder recovered(Long... awaited) {
        return deletion().setAwaited(AwaitedTransactions.newBuilder().addAllProducerIds(List.of(awaited)));
    }

    private static MarkerKept marker(boolean isCommit) {
        return MarkerKept.newBuilder().setProducerId(PRODUCER).setCommit(isCommit).build();
    }

    private boolean isAbortedAfter(PastDeletion.Builder... deletions) throws Exception {
        TopicHistory.Builder history = TopicHistory.newBuilder().setTopicId(UuidValues.of(id));
        List.of(deletions).forEach(history::addDeletions);
        broker.images.set(broker.images.get().replay(Events.record().setTopicHistory(history).build()));
        broker.sendAndReceive(ApiKeys.WRITE_TXN_MARKERS, 1,
                new WriteTxnMarkersRequestData().setMarkers(List.of(
                        new WritableTxnMarker().setProducerId(PRODUCER).setTransactionResult(true).setTopics(
                                List.of(new WritableTxnMarkerTopic().setName("t")
                                        .setPartitionIndexes(List.of(1)))))));

        FetchResponseData response = broker.sendAndReceive(ApiKeys.FETCH, 12, new FetchRequestData()
                .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                .setTopics(List.of(new FetchTopic().setTopic("t")
                        .setPartitions(List
                                .of(new FetchPartition().setPartition(1).setPartitionMaxBytes(1 << 20))))));
        FetchResponseData.PartitionData read = response.responses().getFirst().partitions().getFirst();
        assertThat(read.lastStableOffset()).isPositive();
        return !read.abortedTransactions().isEmpty();
    }
}
