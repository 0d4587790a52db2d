package io.tidemark.common.admin.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Layouts as clusters have them after years: uneven, with dead brokers, some with racks. The seed decides all. */
final class RandomLayouts {
    private final Random random;

    RandomLayouts(long seed) {
        this.random = new Random(seed);
    }

    ReplicaLayout next() {
        int brokers = 3 + random.nextInt(6);
        int racks = random.nextInt(4);
        List<LayoutBroker> all = new ArrayList<>();
        for (int id = 1; id <= brokers; id++)
            all.add(new LayoutBroker(id, racks == 0 ? null : "rack-" + id % racks,
                    id <= 3 || random.nextInt(5) > 0));
        List<LayoutPartition> partitions = new ArrayList<>();
        int topics = 1 + random.nextInt(8);
        for (int topic = 0; topic < topics; topic++) {
            int factor = 1 + random.nextInt(3);
            int count = 1 + random.nextInt(20);
            for (int partition = 0; partition < count; partition++)
                partitions.add(new LayoutPartition(new TopicPartition("topic-" + topic, partition),
                        replicas(brokers, factor), random.nextInt(1_000_000)));
        }
        return new ReplicaLayout(all, partitions);
    }

    private List<Integer> replicas(int brokers, int factor) {
        List<Integer> ids = new ArrayList<>(IntStream.rangeClosed(1, brokers).boxed().toList());
        Collections.shuffle(ids, random);
        return ids.subList(0, factor);
    }
}
