package io.tidemark.broker.transaction.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AwaitedTransactions;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A transaction is open in a topic that is deleted. */
class DeletedTopicMarkersTest {
    private static final Uuid TOPIC = new Uuid(5, 5);

    private final TransactionCoordinatorFixture coordinator = new TransactionCoordinatorFixture();
    private final TransactionalProducer producer = coordinator.begin(0);
    private final PastDeletion.Builder deletion = PastDeletion.newBuilder().setName("accounts")
            .setAtMs(SteppedMachine.WALL_MS);

    @Test
    void itsMarkerIsCopiedIntoTheLogBeforeItCompletes() {
        coordinator.end(producer, true);
        deletion.addMarkers(missing().getFirst());
        TopicHistory own = history();
        deletion.addMarkersBuilder().setProducerId(producer.id() + 1);
        assertThat(missing()).isEmpty();
        List<TransactionRecord> appended = new ArrayList<>();
        coordinator.log.onAppend(appended::add);

        coordinator.respond(Errors.UNKNOWN_TOPIC_OR_PARTITION);

        assertThat(appended).hasSize(2).startsWith(TransactionRecord.copyOf(own));
        assertThat(coordinator.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void afterARecoveryItsMarkerIsStoredOnlyIfItIsAwaited() {
        coordinator.end(producer, true);
        AwaitedTransactions.Builder awaited = deletion.getAwaitedBuilder()
                .setLastStartMs(SteppedMachine.WALL_MS);
        assertThat(missing()).isEmpty();

        awaited.addProducerIds(producer.id());
        deletion.setAtMs(0); // the time of a missed deletion is unknown
        assertThat(missing()).hasSize(1);

        awaited.setLastStartMs(SteppedMachine.WALL_MS - 1);
        assertThat(missing()).isEmpty();
    }

    @Test
    void leadersWaitLongerOnlyForTheTransactionThatNeedsTheController() {
        publishHistory();
        coordinator.end(producer, true, false);
        assertThat(coordinator.add(producer, 0)).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);

        deletion.addMarkers(missing().getFirst());
        publishHistory();
        assertThat(coordinator.add(producer, 0)).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        coordinator.respond(Errors.NONE);
        assertThat(coordinator.add(producer, 0)).isEqualTo(Errors.NONE);
        coordinator.end(producer, true, false);
        assertThat(coordinator.add(producer, 0)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
    }

    private TopicHistory history() {
        return TopicHistory.newBuilder().setTopicId(UuidValues.of(TOPIC)).addDeletions(deletion).build();
    }

    private void publishHistory() {
        coordinator.image = ClusterImage.EMPTY.replay(Events.record().setTopicHistory(history()).build());
    }

    private List<MarkerKept> missing() {
        publishHistory();
        return coordinator.deletedTopics.missing(coordinator.sentMarkers.getFirst().end(),
                coordinator.stored());
    }
}
