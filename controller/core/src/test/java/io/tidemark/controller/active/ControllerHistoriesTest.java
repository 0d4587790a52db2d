package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.task.Outcome.Unknown;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories of a faulty quorum: batches are committed, lost, or fail and are committed all the same; leadership
 * starts and ends at any moment, and is reported twice. A command that succeeded is in the log, one that was refused is
 * not, and one with an unknown outcome may be either.
 */
@Tag(Campaign.SIMULATIONS)
class ControllerHistoriesTest {
    private static final int STEPS = 120;
    private static final ControllerLimits TIGHT = new ControllerLimits(6, 4_000, 8, 4, 1_000, 2, 2, 2, 9,
            StepSize.DEFAULT);

    /** One history. */
    private static final class History {
        private final SeededRandomness random;
        private final ControllerFixture fixture = new ControllerFixture(TIGHT);
        private final Map<Integer, List<Outcome<Long>>> outcomes = new HashMap<>();
        private final Set<Integer> seen = new HashSet<>();
        private int term;
        private int commands;

        History(long seed) {
            random = new SeededRandomness(seed);
        }

        void run() {
            for (int i = 0; i < STEPS; i++) {
                step();
                if (random.oneIn(3))
                    fixture.settle();
            }
            recover();
        }

        private void step() {
            int what = random.nextInt(40);
            if (what < 4)
                lead();
            else if (what < 5)
                fixture.quorum.leaderStops();
            else if (what < 7)
                failOrLoseOne();
            else if (what < 23)
                commitOne();
            else
                command();
        }

        private void lead() {
            fixture.settle();
            if (random.oneIn(3) && term > 0)
                fixture.quorum.leaderStarts(term);
            else
                beginTerm();
        }

        /** Before a term begins, each proposal of earlier terms is either committed or lost for good. */
        private void beginTerm() {
            fixture.quorum.leaderStops();
            fixture.settle();
            while (!fixture.quorum.proposals().isEmpty()) {
                if (random.oneIn(2))
                    fixture.quorum.commit(0);
                else
                    fixture.quorum.lose(0);
                fixture.settle();
            }
            term += 1 + random.nextInt(2);
            fixture.quorum.leaderStarts(term);
        }

        private void failOrLoseOne() {
            fixture.settle();
            int inFlight = fixture.quorum.proposals().size();
            if (inFlight == 0)
                return;
            int victim = random.nextInt(inFlight);
            if (random.oneIn(2))
                fixture.quorum.fail(victim);
            else
                fixture.quorum.lose(victim);
            fixture.settle();
        }

        private void commitOne() {
            fixture.settle();
            if (random.oneIn(6))
                fixture.quorum.commitOwnEntry();
            if (!fixture.quorum.proposals().isEmpty())
                fixture.quorum.commit(0);
        }

        /** Registers a broker with an epoch that depends on the image of the decision. */
        private void command() {
            int id = commands++;
            boolean isQuery = random.oneIn(4);
            List<Outcome<Long>> received = new ArrayList<>();
            outcomes.put(id, received);
            fixture.shard.execute(() -> fixture.controller.submit((image, _) -> {
                long epoch = image.brokers().lastEpoch() + 1;
                return isQuery ? ControllerResult.withoutRecords(epoch - 1)
                        : new ControllerResult<>(List.of(Events.registered(id, epoch)), epoch);
            }, received::add));
            if (isQuery)
                seen.add(id);
        }

        private void recover() {
            fixture.settle();
            beginTerm();
            fixture.settle();
            for (int i = 0; i < 2 * STEPS && !fixture.quorum.proposals().isEmpty(); i++) {
                fixture.quorum.commitAll();
                fixture.settle();
            }
        }

        void check() {
            ClusterImage end = fixture.quorum.image();
            assertThat(fixture.isActive()).isTrue();
            assertThat(fixture.committed()).isEqualTo(end);
            outcomes.forEach((id, received) -> {
                assertThat(received).as("command %s", id).hasSize(1);
                check(id, received.getFirst(), end);
            });
            barriersAreOnePerEpoch();
        }

        private void check(int id, Outcome<Long> outcome, ClusterImage end) {
            BrokerImage broker = end.brokers().broker(id);
            if (outcome instanceof Answered<Long>(Long epoch)) {
                if (seen.contains(id))
                    assertThat(epoch).isLessThanOrEqualTo(end.brokers().lastEpoch());
                else
                    assertThat(broker).isNotNull().extracting(BrokerImage::epoch).isEqualTo(epoch);
            } else if (!(outcome instanceof Unknown)) {
                assertThat(broker).as("command %s, %s", id, outcome).isNull();
            }
        }

        private void barriersAreOnePerEpoch() {
            List<Integer> first = fixture.quorum.log().stream().map(ScriptedQuorum.Proposal::batch)
                    .filter(each -> each.getSequence() == 0).map(MetadataBatch::getEpoch)
                    .collect(Collectors.toList());
            assertThat(first).doesNotHaveDuplicates().isSorted();
        }
    }

    @Test
    void responsesAgreeWithTheLogWhateverFails() {
        AtomicInteger known = new AtomicInteger();
        int seeds = Seeds.forEach(300, 5_000, seed -> {
            History history = new History(seed);
            history.run();
            history.check();
            known.addAndGet((int) history.outcomes.values().stream()
                    .filter(each -> each.getFirst() instanceof Answered).count());
        });
        if (seeds > 50)
            assertThat(known.get()).isGreaterThan(seeds * 5);
    }
}
