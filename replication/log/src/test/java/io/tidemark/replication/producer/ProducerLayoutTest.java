package io.tidemark.replication.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.ThreadMXBean;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.RecordBatch;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Compares the rows of {@link ProducerStates} with a plain model, and checks their size. */
class ProducerLayoutTest {
    private static final int SEEDS = 12;
    private static final int STEPS = 8_000;
    private static final int STEPS_PER_COPY = 400;

    /** A copy of the states, and what the model had at that time. */
    private record Copy(ProducerTable states, long offset, String expected) {}

    @Test
    void theStatesAndTheirCopiesAgreeWithAPlainModel() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++)
            compare(seed);
    }

    private static void compare(int seed) throws Exception {
        Random random = new Random(seed);
        int limit = 150 + random.nextInt(400);
        long[] ids = random.longs(seed % 2 == 0 ? 20 : 2 * limit, 0, seed % 3 == 0 ? Long.MAX_VALUE : 5_000)
                .toArray();
        ProducerStates states = new ProducerStates(limit);
        ModelProducers model = new ModelProducers(limit);
        List<Copy> copies = new ArrayList<>();
        long offset = 0;
        for (int nowMs = 1; nowMs <= STEPS; nowMs++) {
            long id = ids[random.nextInt(1 + random.nextInt(ids.length))];
            RecordBatch batch = next(random, id, model, offset);
            Object expected = batch.isControl() ? Errors.NONE : model.check(batch);
            if (!batch.isControl())
                assertThat(outcome(states, batch)).as("seed %s, step %s", seed, nowMs).isEqualTo(expected);
            if (expected.equals(Errors.NONE)) {
                states.append(batch);
                states.updateLastUsed(batch, nowMs);
                model.append(batch, nowMs);
                offset = batch.nextOffset();
            }
            if (random.nextInt(1_000) == 0) {
                int expirationMs = random.nextInt(2_000);
                assertThat(states.expire(nowMs, expirationMs))
                        .isEqualTo(model.expire(false, nowMs, expirationMs));
                assertThat(states.expireKeys(nowMs, expirationMs / 2))
                        .isEqualTo(model.expire(true, nowMs, expirationMs / 2));
            }
            if (nowMs % STEPS_PER_COPY == 0) {
                assertThat(states).as("seed %s, step %s", seed, nowMs).hasToString(model.toString());
                copies.add(new Copy(states.copy(), offset, model.toString()));
            }
        }
        for (Copy copy : copies) {
            ProducerStates loaded = new ProducerStates();
            ProducerSnapshot.decode(Path.of("snapshot"), copy.offset(),
                    ProducerSnapshot.encode(copy.states()),
                    loaded);
            assertThat(loaded).as("seed %s, offset %s", seed, copy.offset()).hasToString(copy.expected());
        }
    }

    private static Object outcome(ProducerStates states, RecordBatch batch) {
        AppendOutcome outcome = states.check(batch);
        return outcome instanceof AppendOutcome.Refused refused ? refused.error()
                : outcome == null ? Errors.NONE : outcome;
    }

    /** Returns a producer's next batch or marker, a retry, or a batch with another sequence number or epoch. */
    private static RecordBatch next(Random random, long id, ModelProducers model, long offset) {
        ModelProducers.Producer known = model.get(id);
        int epoch = known == null ? random.nextInt(30_000) : known.epoch;
        int sequence = known == null ? random.nextInt(100) : known.nextSequence();
        int records = 1 + random.nextInt(3);
        long timestampMs = 1_000_000L + random.nextInt(1_000);
        int choice = random.nextInt(40);
        if (choice < 3 && id % 3 == 0)
            return ProducerBatches.marker(offset, id, epoch + choice / 2, random.nextBoolean(),
                    random.nextInt(9), timestampMs);
        if (choice == 3) {
            epoch = Math.max(0, epoch + random.nextInt(3) - 1);
            sequence = random.nextInt(2);
        } else if (choice < 8) {
            sequence = Math.max(0, sequence + 2 - random.nextInt(30));
        } else if (choice < 16 && known != null && !known.batches.isEmpty()) {
            ModelProducers.Batch retried = known.batches.reversed()
                    .get(random.nextInt(Math.min(8, known.batches.size())));
            sequence = retried.firstSequence();
            records = retried.lastSequence() - sequence + 1;
        }
        return id % 3 == 0 && random.nextInt(4) > 0
                ? ProducerBatches.transactional(offset, id, epoch, sequence, records, timestampMs)
                : ProducerBatches.idempotent(offset, id, epoch, sequence, records, timestampMs);
    }

    @Test
    void aProducerTakes59BytesAndAnother104WithItsSecondBatch() {
        ProducerStates states = withProducers(100_000);
        assertThat(states.sizeInBytes() / 100_000.0).isCloseTo(59, withinPercentage(1));

        long before = allocatedBytes();
        long estimatedBefore = states.sizeInBytes();
        appendToAll(states, 100_000);
        long estimated = states.sizeInBytes() - estimatedBefore;
        assertThat(estimated / 100_000.0).isCloseTo(104, withinPercentage(1));
        assertThat(allocatedBytes() - before).isCloseTo(estimated, withinPercentage(5));
    }

    @Test
    void aLoadedSnapshotTakesNoMoreThanTheStatesDid() throws Exception {
        ProducerStates states = withProducers(1_000);
        ProducerStates loaded = new ProducerStates();
        ProducerSnapshot.decode(Path.of("snapshot"), 1_000, ProducerSnapshot.encode(states), loaded);
        assertThat(loaded.sizeInBytes()).isEqualTo(states.sizeInBytes());
    }

    @Test
    void aCopyAllocatesAHundredthOfTheStatesAtMost() {
        ProducerStates states = withProducers(100_000);
        long before = allocatedBytes();
        ProducerTable copy = states.copy();
        assertThat(allocatedBytes() - before).isLessThan(states.sizeInBytes() / 100);
        assertThat(copy.seek(99_999)).isNotNull();
    }

    private static ProducerStates withProducers(int count) {
        ProducerStates states = new ProducerStates();
        appendToAll(states, count);
        return states;
    }

    private static void appendToAll(ProducerStates states, int count) {
        RecordBatch batch = ProducerBatches.idempotent(0, 0, 0, 0, 1, 1_000);
        for (int id = 0; id < count; id++) {
            batch.buffer().putLong(batch.position() + 43, id);
            batch.setBaseOffset(id);
            states.append(batch.wrap(batch.buffer(), batch.position()));
        }
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }
}
