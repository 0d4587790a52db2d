package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.MarkedDeletion;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.task.Countdown;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Stores in the metadata how the transactions end that were open when one of their topics was deleted. The deleted
 * topic takes no marker, and by the time of an undelete the coordinator has long forgotten the transaction.
 *
 * <p>The coordinator's log gets a copy of each such marker, since a recovery of the quorum may use metadata that lacks
 * it. Thread-safe.
 */
public final class DeletedTopicMarkers {

    /** A transaction that began later than this after a deletion was not open at it, although the two clocks differ. */
    static final long MAX_CLOCK_SKEW_MS = 300_000;

    private final Supplier<ClusterImage> images;
    private final BiConsumer<DeletedTopicsRequest, Consumer<DeletedTopicsResponse>> controller;

    public DeletedTopicMarkers(Supplier<ClusterImage> images,
            BiConsumer<DeletedTopicsRequest, Consumer<DeletedTopicsResponse>> controller) {
        this.images = images;
        this.controller = controller;
    }

    /** Returns the markers that the metadata must have before a transaction is complete. */
    List<MarkerKept> missing(TransactionEnd end, @Nullable StoredTransaction transaction) {
        DeletionsImage deletions = images.get().deletions();
        if (deletions.histories().isEmpty() || transaction == null || !isEndedBy(transaction, end))
            return List.of();
        List<MarkerKept> missing = new ArrayList<>();
        transaction.topics().forEach(name -> {
            for (Uuid id : deletions.formerlyNamed(name)) {
                MarkerKept marker = MarkerKept.newBuilder().setTopicId(UuidValues.of(id)).setName(name)
                        .setProducerId(end.producerId()).setProducerEpoch(end.producerEpoch())
                        .setCommit(end.isCommit()).build();
                if (deletions.marked(id).stream()
                        .anyMatch(each -> mayHaveBeenOpenAt(each, transaction) && each.lacks(marker)))
                    missing.add(marker);
            }
        });
        return missing.isEmpty() || deletions.hasRoomForMarkers() ? missing : List.of();
    }

    /** Returns copies of the markers that the metadata has for a transaction's producer, once none is missing. */
    List<TransactionRecord> copies(StoredTransaction transaction) {
        DeletionsImage deletions = images.get().deletions();
        if (deletions.histories().isEmpty())
            return List.of();
        return transaction.topics().stream().flatMap(name -> deletions.formerlyNamed(name).stream())
                .distinct()
                .flatMap(id -> deletions.marked(id).stream()
                        .filter(each -> mayHaveBeenOpenAt(each, transaction))
                        .flatMap(each -> copy(id, each, transaction.producer().id())))
                .toList();
    }

    private static Stream<TransactionRecord> copy(Uuid topicId, MarkedDeletion marked, long producerId) {
        return marked.markersOf(producerId).stream()
                .map(each -> marked.deletion().toBuilder().clearAwaited().addMarkers(each))
                .map(each -> TransactionRecord.copyOf(
                        TopicHistory.newBuilder().setTopicId(UuidValues.of(topicId)).addDeletions(each)
                                .build()));
    }

    private static boolean mayHaveBeenOpenAt(MarkedDeletion marked, StoredTransaction transaction) {
        PastDeletion deletion = marked.deletion();
        return transaction.startMs() <= (deletion.hasAwaited() ? deletion.getAwaited().getLastStartMs()
                : deletion.getAtMs() + MAX_CLOCK_SKEW_MS);
    }

    private static boolean isEndedBy(StoredTransaction transaction, TransactionEnd end) {
        return transaction.state().isPrepared() && transaction.state().isCommit() == end.isCommit()
                && transaction.producer().id() == end.producerId()
                && transaction.producer().epoch() == end.producerEpoch();
    }

    /** Sends markers to the controller; {@code then} runs on any thread, also after a failure. */
    void store(List<MarkerKept> markers, Runnable then) {
        Countdown left = new Countdown(markers.size(), then);
        markers.forEach(each -> controller.accept(DeletedTopicsRequest.newBuilder().setMarker(each).build(),
                _ -> left.countDown()));
    }
}
