package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who leads while nodes stall, hang or get no processor time, in virtual time; each test runs a few seeds. */
class ElectionsModelTest {
    private static final int SEEDS = 20;
    private static final int MAX_STEPS = 10_000_000;

    /** Until a leader is elected and all nodes have measured their timer lag. */
    private static final int START_MS = 10_000;

    /** The election timeout, half the delay, the additional time, the turns of two voters, and the votes. */
    private static final int FAILOVER_MS = 375 + 25 + 200 + 25;

    private final Map<Integer, ModelVoter> quorum = new TreeMap<>();
    private SimulatedScheduler scheduler = new SimulatedScheduler(0);
    private SeededRandomness randomness = new SeededRandomness(0);

    private void start(long seed, int voters) {
        quorum.clear();
        scheduler = new SimulatedScheduler(seed);
        randomness = new SeededRandomness(seed).fork("elections");
        ClusterImage image = ModelVoter.imageOf(IntStream.rangeClosed(1, voters));
        for (int id = 1; id <= voters; id++)
            quorum.put(id, new ModelVoter(id, scheduler, randomness, image, quorum));
        pass(START_MS);
    }

    private void pass(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    private ModelVoter leader() {
        return Objects.requireNonNull(ModelVoter.leader(quorum), "nobody leads");
    }

    private int newestTerm() {
        return quorum.values().stream().mapToInt(ModelVoter::term).max().orElseThrow();
    }

    private ModelVoter follower() {
        return quorum.values().stream().filter(each -> !each.leads()).findAny().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aFollowerThatStallsEndsNoTerm(int voters) {
        Seeds.forEach(SEEDS, seed -> {
            start(seed, voters);
            int term = leader().term();
            SimulatedProcess stuttering = follower().process;
            for (int i = 0; i < 50; i++) {
                stuttering.pause();
                pass(100 + randomness.nextInt(2_500));
                stuttering.resume();
                pass(50 + randomness.nextInt(1_000));
            }
            assertThat(leader().term()).isEqualTo(term);
        });
    }

    /**
     * A follower that cannot reach the port of a live leader, for example because of a firewall that rejects
     * connections.
     */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aSingleFollowerThatConsidersTheLeaderGoneEndsNoTerm(int voters) {
        Seeds.forEach(SEEDS, seed -> {
            start(seed, voters);
            int term = leader().term();
            ModelVoter misled = follower();
            for (int i = 0; i < 50; i++) {
                misled.timers.onLeaderGone();
                misled.timers.startElection();
                pass(randomness.nextInt(200));
            }
            assertThat(leader().term()).isEqualTo(term);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderThatAllConsiderGoneIsReplacedAtOnce(int voters) {
        Seeds.forEach(SEEDS, seed -> {
            start(seed, voters);
            pass(randomness.nextInt(500));
            ModelVoter gone = leader();
            gone.process.kill();
            pass(ModelVoter.MAX_LINK_MS);
            quorum.values().stream().filter(each -> each.id != gone.id)
                    .forEach(each -> each.timers.onLeaderGone());
            follower().timers.startElection();
            pass(50);
            assertThat(leader().term()).isEqualTo(gone.term() + 1);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderThatHangsIsReplacedSoonAndItsReturnEndsNoTerm(int voters) {
        Seeds.forEach(SEEDS, seed -> {
            start(seed, voters);
            ModelVoter hung = leader();
            hung.process.pause();
            pass(FAILOVER_MS);
            ModelVoter next = leader();
            assertThat(next.term()).isEqualTo(hung.term() + 1);
            pass(randomness.nextInt(5_000));
            hung.process.resume();
            pass(5_000);
            assertThat(leader()).isSameAs(next);
            assertThat(hung.leads()).isFalse();
        });
    }

    /** For example, when the machine that runs all of them is suspended. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void theLeaderStaysWhenAllNodesAreSuspendedAndResumed(int voters) {
        Seeds.forEach(SEEDS, seed -> {
            start(seed, voters);
            int term = leader().term();
            for (int i = 0; i < 20; i++) {
                quorum.values().forEach(each -> each.process.pause());
                pass(100 + randomness.nextInt(10_000));
                quorum.values().forEach(each -> each.process.resume());
                pass(2_000);
            }
            assertThat(leader().term()).isEqualTo(term);
        });
    }

    /** Alternately runs each node for a moment and suspends it. */
    private void starve(long ms) {
        long end = scheduler.clock().elapsedMs() + ms;
        while (scheduler.clock().elapsedMs() < end) {
            for (ModelVoter each : quorum.values()) {
                if (randomness.oneIn(2))
                    each.process.pause();
                else
                    each.process.resume();
            }
            pass(50 + randomness.nextInt(200));
        }
        quorum.values().forEach(each -> each.process.resume());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aQuorumShortOfProcessorTimeStabilizes(int voters) {
        AtomicInteger terms = new AtomicInteger();
        Seeds.forEach(SEEDS, seed -> {
            start(seed, voters);
            starve(10_000);
            int before = newestTerm();
            starve(60_000);
            terms.addAndGet(newestTerm() - before);
            pass(6 * QuorumSlowness.HALF_LIFE_MS);
            ModelVoter hung = leader();
            hung.process.pause();
            pass(FAILOVER_MS);
            assertThat(leader().term()).as("once it is calm again").isEqualTo(hung.term() + 1);
        });
        assertThat(terms.get()).as("terms in %d minutes", SEEDS).isLessThan(SEEDS / 4);
    }
}
