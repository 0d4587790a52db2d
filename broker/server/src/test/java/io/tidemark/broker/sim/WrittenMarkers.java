package io.tidemark.broker.sim;

import io.tidemark.broker.transactional.TransactionEnd;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The coordinator epochs of the markers that partitions have acknowledged. From then on they must refuse the markers
 * of earlier coordinators.
 */
final class WrittenMarkers {
    private record Key(TopicPartition partition, long producerId) {}

    private final Map<Key, Integer> newest = new HashMap<>();

    void written(TransactionEnd end, Map<TopicPartition, Errors> results) {
        results.forEach((partition, error) -> {
            if (error == Errors.NONE)
                newest.merge(new Key(partition, end.producerId()), end.coordinatorEpoch(), Math::max);
        });
    }

    /** Returns those of the partitions that must refuse the marker. */
    Set<TopicPartition> refusing(TransactionEnd end, Set<TopicPartition> partitions) {
        return partitions.stream()
                .filter(each -> newest.getOrDefault(new Key(each, end.producerId()), -1) > end
                        .coordinatorEpoch())
                .collect(Collectors.toCollection(() -> new TreeSet<>(TransactionServer.ORDER)));
    }
}
