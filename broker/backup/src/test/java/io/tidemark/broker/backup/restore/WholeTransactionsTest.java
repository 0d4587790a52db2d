package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Restores random histories of transactions, with delayed markers and skewed clocks, up to random times. */
class WholeTransactionsTest {
    private static final int HISTORIES = 300;
    private static final int STEPS = 150;
    private static final int CUTS = 4;
    private static final long START_MS = 100_000;

    /** @param offsets that of its record in each of its partitions */
    private record ModelledTransaction(Map<Integer, Long> offsets, boolean commits, boolean precedesPoint) {}

    /** Producers that take turns at random. Each writes one record or marker in a turn. */
    private static final class RandomHistory {
        private final SeededRandomness random;
        private final HandmadePoint point = new HandmadePoint();
        private final List<HandmadePoint.HandmadeLog> logs = new ArrayList<>();
        private final List<Deque<Runnable>> unwritten = new ArrayList<>();
        private final List<ModelledTransaction> transactions = new ArrayList<>();
        private final int[] epochs = new int[3];
        private final long[] skewsMs = new long[4];
        private Optional<SavedRanges> earlier = Optional.empty();
        private long nowMs = START_MS;

        RandomHistory(long seed) throws IOException {
            random = new SeededRandomness(seed);
            for (int i = 2 + random.nextInt(skewsMs.length - 1); i > 0; i--)
                logs.add(point.addPartition().plain(1));
            for (int i = 1 + random.nextInt(epochs.length); i > 0; i--)
                unwritten.add(new ArrayDeque<>());
            if (random.nextInt(4) > 0) {
                write(true);
                earlier = Optional.of(previousPoint());
            }
            write(false);
        }

        /** It may lack a partition that had records then, as it does if a list is lost. */
        private SavedRanges previousPoint() throws IOException {
            var built = point.build().toBuilder();
            if (random.nextInt(4) == 0)
                point.remove(built.getLogs(random.nextInt(logs.size())));
            return new SavedRanges(point.blocks, built.build());
        }

        /** Ends with all markers written, as the cut of a point does. */
        private void write(boolean precedesPoint) {
            for (int step = 0; step < STEPS; step++) {
                int producer = random.nextInt(unwritten.size());
                if (unwritten.get(producer).isEmpty())
                    begin(producer, precedesPoint);
                nowMs += random.nextInt(10) == 0 ? random.nextInt(3_000) : random.nextInt(20);
                if (random.nextInt(30) == 0)
                    skewsMs[random.nextInt(logs.size())] = random.nextInt(4_000) - 2_000L;
                unwritten.get(producer).remove().run();
            }
            unwritten.forEach(each -> each.forEach(Runnable::run));
            unwritten.forEach(Deque::clear);
        }

        /** The third producer has the protocol of Kafka 4.0; the others get a new epoch only when they restart. */
        private void begin(int producer, boolean precedesPoint) {
            int epoch = epochs[producer];
            int markerEpoch = producer == 2 ? epoch + 1 : epoch;
            epochs[producer] = markerEpoch + (random.nextInt(8) == 0 ? 1 : 0);
            ModelledTransaction transaction = new ModelledTransaction(new HashMap<>(), random.nextInt(6) > 0,
                    precedesPoint);
            transactions.add(transaction);
            List<Integer> partitions = new ArrayList<>();
            IntStream.range(0, 1 + random.nextInt(logs.size())).map(_ -> random.nextInt(logs.size()))
                    .distinct()
                    .forEach(partitions::add);
            for (int each : partitions)
                unwritten.get(producer).add(() -> {
                    transaction.offsets().put(each, logs.get(each).nextOffset());
                    logs.get(each).send(producer, epoch, nowMs);
                });
            while (!partitions.isEmpty()) {
                int each = partitions.remove(/* index */ random.nextInt(partitions.size()));
                unwritten.get(producer).add(transaction.commits()
                        ? () -> logs.get(each).commit(producer, markerEpoch, nowMs + skewsMs[each])
                        : () -> logs.get(each).abort(producer));
            }
        }

        List<List<Long>> committedUntil(long timeMs) throws IOException {
            RestorePlan plan = new TimeCut(
                    new LogScan(new IntactBlocks(point.blocks), HandmadePoint.window(), false, point.job),
                    timeMs)
                    .apply(RestorePlan.of(point.blocks, point.build(), RestoreArguments.getDefaultInstance(),
                            ClusterImage.EMPTY), earlier);
            List<List<Long>> committed = new ArrayList<>();
            for (int number = 0; number < logs.size(); number++) {
                CheckedLog log = new CheckedLog(number);
                point.load(log, plan.limits(), RestoreStep.OnDamage.FAIL);
                committed.add(log.committed());
            }
            return committed;
        }

        boolean hasWholePreviousPoint() {
            return earlier.filter(each -> each.cause().isEmpty()).isPresent();
        }
    }

    @Test
    void eachTransactionIsWholeOrAbsentAndThoseOfThePreviousPointStay() throws IOException {
        for (long seed = 0; seed < HISTORIES; seed++) {
            RandomHistory history = new RandomHistory(seed);
            for (int cut = 0; cut < CUTS; cut++)
                check(history, START_MS + history.random.nextInt((int) (history.nowMs - START_MS)), false,
                        seed);
            check(history, Long.MAX_VALUE, true, seed);
        }
    }

    private static void check(RandomHistory history, long timeMs, boolean isAfterAll, long seed)
            throws IOException {
        List<List<Long>> committed = history.committedUntil(timeMs);
        for (ModelledTransaction each : history.transactions) {
            List<Boolean> restored = each.offsets().entrySet().stream()
                    .map(record -> committed.get(record.getKey()).contains(record.getValue())).distinct()
                    .toList();
            boolean isDecided = !each.commits() || isAfterAll
                    || (each.precedesPoint() && history.hasWholePreviousPoint());
            assertThat(restored).as("seed %d, until %d: %s", seed, timeMs, each)
                    .containsExactly(isDecided ? each.commits() : restored.getFirst());
        }
    }
}
