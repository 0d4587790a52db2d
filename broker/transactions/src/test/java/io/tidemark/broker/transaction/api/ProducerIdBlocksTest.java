package io.tidemark.broker.transaction.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ProducerIdBlocksTest {
    private static final int BLOCK = 100;
    private static final int MAX_STEPS = 1_000_000;
    private static final int SLOW_COMMIT_MS = 50_000;

    /** A controller that responds when the test calls it, with consecutive blocks. */
    private static final class Controller implements Forwarding {
        private final List<AllocateProducerIdsRequestData> requests = new ArrayList<>();
        private final List<Consumer<Outcome<ApiMessage>>> callbacks = new ArrayList<>();
        private long next;

        @Override
        public void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
                Consumer<Outcome<ApiMessage>> done) {
            assertEquals(ApiKeys.ALLOCATE_PRODUCER_IDS, key);
            requests.add((AllocateProducerIdsRequestData) body);
            callbacks.add(done);
        }

        void allocate() {
            callbacks.removeFirst().accept(allocation());
        }

        /** Allocates a block, but loses the response. */
        void lose() {
            allocation();
            fail();
        }

        void fail() {
            callbacks.removeFirst().accept(new Outcome.Unknown<>("no response"));
        }

        void refuse() {
            callbacks.removeFirst().accept(new Outcome.Answered<>(
                    new AllocateProducerIdsResponseData().setErrorCode(Errors.STALE_BROKER_EPOCH.code())));
        }

        private Outcome<ApiMessage> allocation() {
            long first = next;
            next += BLOCK;
            return new Outcome.Answered<>(
                    new AllocateProducerIdsResponseData().setProducerIdStart(first)
                            .setProducerIdLen(BLOCK));
        }
    }

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("owner");
    private final Controller controller = new Controller();
    private final List<Long> received = new ArrayList<>();
    private final ProducerIdBlocks blocks = new ProducerIdBlocks(shard, 7, () -> 42, controller);

    private void takeIds(int times) {
        for (int i = 0; i < times; i++)
            blocks.next(received::add);
        run();
    }

    private void run() {
        scheduler.runForMs(0, MAX_STEPS);
    }

    private List<Long> ids(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    @Test
    void idsOfAnEarlierEraAreGivenUpEvenIfTheyArriveLate() {
        takeIds(BLOCK - 1);
        controller.allocate();
        run();
        received.clear();
        shard.run(() -> blocks.skipBelow(2 * BLOCK));
        takeIds(1);
        controller.allocate();
        run();
        assertEquals(List.of(), received);
        controller.allocate();
        run();
        assertEquals(List.of(2L * BLOCK), received);
    }

    @Test
    void requestWaitsForTheFirstBlock() {
        takeIds(3);
        assertEquals(List.of(), received);
        assertEquals(1, controller.requests.size());
        assertEquals(7, controller.requests.getFirst().brokerId());
        assertEquals(42, controller.requests.getFirst().brokerEpoch());
        controller.allocate();
        run();
        assertEquals(ids(0, 3), received);
    }

    @Test
    void nextBlockIsRequestedBeforeTheCurrentOneIsUsedUp() {
        takeIds(1);
        controller.allocate();
        takeIds(BLOCK - BLOCK / ProducerIdBlocks.LOW_FRACTION - 2);
        assertEquals(1, controller.requests.size());
        takeIds(1);
        assertEquals(2, controller.requests.size());
        controller.allocate();
        takeIds(BLOCK);
        assertEquals(ids(0, 2 * BLOCK - BLOCK / ProducerIdBlocks.LOW_FRACTION), received);
    }

    @Test
    void blockOfLostResponseIsNotUsed() {
        takeIds(2);
        controller.lose();
        run();
        scheduler.runForMs(ProducerIdBlocks.RETRY_MS, MAX_STEPS);
        controller.allocate();
        run();
        assertEquals(ids(BLOCK, BLOCK + 2), received);
    }

    @Test
    void blockArrivesFromQuorumOnSaturatedDisks() {
        Forwarding slowQuorum = (_, _, _, _, timeoutMs, done) -> {
            Outcome<ApiMessage> block = controller.allocation();
            shard.schedule(Math.min(timeoutMs, SLOW_COMMIT_MS),
                    () -> done
                            .accept(timeoutMs > SLOW_COMMIT_MS ? block : new Outcome.Unknown<>("timed out")));
        };
        ProducerIdBlocks ids = new ProducerIdBlocks(shard, 7, () -> 42, slowQuorum);
        for (int ms = 0; ms <= SLOW_COMMIT_MS; ms += ProducerIdBlocks.MAX_WAIT_MS) {
            ids.next(received::add);
            scheduler.runForMs(ProducerIdBlocks.MAX_WAIT_MS, MAX_STEPS);
        }
        assertTrue(received.contains(0L), "no id of the first block: " + received);
    }

    @Test
    void refusedRequestIsRetriedAfterDelay() {
        takeIds(1);
        controller.refuse();
        run();
        takeIds(1);
        assertEquals(1, controller.requests.size());
        scheduler.runForMs(ProducerIdBlocks.RETRY_MS, MAX_STEPS);
        assertEquals(2, controller.requests.size());
    }

    @Test
    void requestThatTimesOutTakesNoId() {
        takeIds(2);
        scheduler.runForMs(ProducerIdBlocks.MAX_WAIT_MS, MAX_STEPS);
        assertEquals(List.of(ProducerIdBlocks.NONE, ProducerIdBlocks.NONE), received);
        controller.allocate();
        takeIds(1);
        assertEquals(0, received.getLast());
    }

    @Test
    void waitingRequestsAreBounded() {
        takeIds(ProducerIdBlocks.MAX_WAITING + 2);
        assertEquals(List.of(ProducerIdBlocks.NONE, ProducerIdBlocks.NONE), received);
        assertEquals(1, controller.requests.size());
    }

    @Test
    void waitingRequestsMayNeedSeveralBlocks() {
        takeIds(2 * BLOCK + 1);
        for (int i = 0; i < 3; i++) {
            controller.allocate();
            run();
        }
        assertEquals(ids(0, 2 * BLOCK + 1), received);
    }

    @Test
    void noIdIsHandedOutTwice() {
        for (long seed = 0; seed < 10; seed++) {
            Randomness random = new SeededRandomness(seed);
            Controller calls = new Controller();
            List<Long> taken = new ArrayList<>();
            ProducerIdBlocks ids = new ProducerIdBlocks(shard, 7, () -> 42, calls);
            for (int i = 0; i < 300; i++) {
                for (int j = random.nextInt(20); j > 0; j--)
                    ids.next(taken::add);
                scheduler.runForMs(random.nextInt(50), MAX_STEPS);
                if (!calls.callbacks.isEmpty()) {
                    switch (random.nextInt(4)) {
                        case 0 -> calls.lose();
                        case 1 -> calls.refuse();
                        default -> calls.allocate();
                    }
                }
            }
            taken.removeIf(id -> id == ProducerIdBlocks.NONE);
            assertTrue(taken.size() > BLOCK, "seed " + seed);
            assertEquals(taken.size(), new HashSet<>(taken).size(), "seed " + seed);
        }
    }

    @LevelCost.Check
    void theCostOfAWaitingRequestStaysLevel() {
        LevelCost.require(ProducerIdBlocks.MAX_WAITING, _ -> takeIds(1));
    }
}
