package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * A deletion of a topic with the markers of the transactions that it has interrupted. Adding or finding a marker takes no
 * pass over the others.
 *
 * @param deletion without its markers
 * @param markers in the order in which they were kept
 * @param byProducer an index of the markers
 * @param awaited an index of the deletion's awaited producers
 */
public record MarkedDeletion(PastDeletion deletion, TreePVector<MarkerKept> markers,
        TreePMap<Long, List<MarkerKept>> byProducer, Set<Long> awaited) {

    public static MarkedDeletion of(PastDeletion stored) {
        MarkedDeletion marked = new MarkedDeletion(stored.toBuilder().clearMarkers().build(),
                TreePVector.empty(),
                TreePMap.empty(), Set.copyOf(stored.getAwaited().getProducerIdsList()));
        for (MarkerKept each : stored.getMarkersList())
            marked = marked.plus(each);
        return marked;
    }

    /** Returns the deletion as it is stored, with its markers. */
    public PastDeletion toStored() {
        return deletion.toBuilder().addAllMarkers(markers).build();
    }

    /** Returns a producer's markers. Only a recovery of the quorum can leave more than one. */
    public List<MarkerKept> markersOf(long producerId) {
        return byProducer.getOrDefault(producerId, List.of());
    }

    /** Whether a marker would be the first of its producer after this deletion. */
    public boolean lacks(MarkerKept marker) {
        return deletion.getName().equals(marker.getName()) && awaits(marker.getProducerId())
                && !byProducer.containsKey(marker.getProducerId());
    }

    /** False if a recovery of the quorum may have lost a producer's marker, so that its next one is not the first. */
    public boolean awaits(long producerId) {
        return !deletion.hasAwaited() || awaited.contains(producerId);
    }

    MarkedDeletion plus(MarkerKept marker) {
        List<MarkerKept> ofProducer = Stream
                .concat(markersOf(marker.getProducerId()).stream(), Stream.of(marker))
                .distinct().toList();
        return new MarkedDeletion(deletion, markers.plus(marker),
                byProducer.plus(marker.getProducerId(), ofProducer), awaited);
    }
}
