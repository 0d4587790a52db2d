package io.tidemark.common.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Clusters as they are after years: uneven, with new, drained and dead brokers, some with racks. The seed decides all. */
final class RandomClusters {
    private static final long MEGABYTE = 1_000_000;

    private final Random random;

    RandomClusters(long seed) {
        this.random = new Random(seed);
    }

    BalanceInput next() {
        int count = 3 + random.nextInt(8);
        int racks = random.nextInt(4);
        int filled = Math.max(3, count - random.nextInt(3));
        List<BalanceBroker> brokers = new ArrayList<>();
        for (int id = 1; id <= count; id++)
            brokers.add(new BalanceBroker(id, racks == 0 ? null : "rack-" + id % racks, role(id),
                    Long.MAX_VALUE));
        List<BalancePartition> partitions = new ArrayList<>();
        int topics = 1 + random.nextInt(8);
        for (int topic = 0; topic < topics; topic++) {
            int factor = 1 + random.nextInt(3);
            boolean isMovable = random.nextInt(10) > 0;
            double skew = 1 + random.nextInt(4);
            int size = 1 + random.nextInt(60);
            for (int number = 0; number < size; number++)
                partitions.add(new BalancePartition("topic-" + topic, number, replicas(filled, factor),
                        (long) (2_000 * MEGABYTE * Math.pow(random.nextDouble(), skew)),
                        (long) (MEGABYTE * Math.pow(random.nextDouble(), skew)), isMovable));
        }
        return new BalanceInput(brokers, partitions);
    }

    /** Many brokers, of which the last ones are empty. */
    BalanceInput large(int count, int filled, int partitions) {
        List<BalanceBroker> brokers = IntStream.rangeClosed(1, count).mapToObj(
                id -> new BalanceBroker(id, "rack-" + id % 4, BrokerRole.ACTIVE, Long.MAX_VALUE)).toList();
        List<BalancePartition> all = new ArrayList<>();
        for (int number = 0; number < partitions; number++) {
            int first = random.nextInt(filled);
            int step = 1 + 4 * random.nextInt(filled / 12);
            all.add(new BalancePartition("topic-" + number / 100, number % 100,
                    List.of(1 + first, 1 + (first + step) % filled, 1 + (first + 2 * step) % filled),
                    random.nextLong(2_000 * MEGABYTE), random.nextLong(MEGABYTE), true));
        }
        return new BalanceInput(brokers, all);
    }

    private BrokerRole role(int id) {
        int draw = id <= 3 ? 9 : random.nextInt(10);
        return draw == 0 ? BrokerRole.DOWN : draw == 1 ? BrokerRole.DRAINED : BrokerRole.ACTIVE;
    }

    private List<Integer> replicas(int brokers, int factor) {
        List<Integer> ids = new ArrayList<>(IntStream.rangeClosed(1, brokers).boxed().toList());
        Collections.shuffle(ids, random);
        return ids.subList(0, factor);
    }
}
