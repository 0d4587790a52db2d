package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.task.Outcome.NotDone;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Commands between their decision and their response. */
class CommandOutcomeTest {
    private static final ControllerLimits SMALL = new ControllerLimits(3, 10_000, 4, 2, 1_000, 2, 2, 2, 5,
            StepSize.DEFAULT);

    /** Registers a broker with the next epoch, so that each decision depends on the one before it. */
    private static Function<ClusterImage, MetadataRecord> broker(int id) {
        return image -> Events.registered(id, image.brokers().lastEpoch() + 1);
    }

    private static ControllerCommand<String> query() {
        return (image, _) -> ControllerResult.withoutRecords("brokers: " + image.brokers().all().size());
    }

    private static ControllerFixture active(ControllerLimits controllerLimits) {
        ControllerFixture fixture = new ControllerFixture(controllerLimits);
        fixture.activate(1);
        return fixture;
    }

    private final ControllerFixture fixture = active(ControllerLimits.DEFAULT);

    @Test
    void batchesOfATermAreNumberedWithoutAHole() {
        for (int i = 0; i < 5; i++)
            fixture.submit("done", broker(i));

        assertThat(fixture.inFlight()).extracting(MetadataBatch::getSequence).containsExactly(1L, 2L, 3L, 4L,
                5L);
        assertThat(fixture.inFlight()).extracting(MetadataBatch::getEpoch).containsOnly(1);
    }

    @Test
    void aCommandIsDecidedOnAllThatIsInFlight() {
        fixture.submit("done", broker(1));
        fixture.submit("done", broker(2));

        assertThat(fixture.inFlight().getLast().getRecords(0).getBrokerRegistered().getBrokerEpoch())
                .isEqualTo(1);
        assertThat(fixture.committed().brokers().all()).isEmpty();
    }

    @Test
    void noAnswerLeavesBeforeItsRecordsAreCommitted() {
        List<Outcome<String>> first = fixture.submit("first", broker(1));
        List<Outcome<String>> second = fixture.submit("second", broker(2));
        assertThat(first).isEmpty();

        fixture.quorum.commit(0);
        fixture.settle();
        assertThat(first).containsExactly(new Answered<>("first"));
        assertThat(second).isEmpty();

        fixture.quorum.commit(0);
        fixture.settle();
        assertThat(second).containsExactly(new Answered<>("second"));
    }

    @Test
    void anAnswerWithoutRecordsWaitsForWhatItWasDecidedOn() {
        fixture.submit("first", broker(1));
        fixture.submit("second", broker(2));
        List<Outcome<String>> query = fixture.submit(query());
        fixture.submit("third", broker(3));

        fixture.quorum.commit(0);
        fixture.settle();
        assertThat(query).isEmpty();
        fixture.quorum.commit(0);
        fixture.settle();
        assertThat(query).containsExactly(new Answered<>("brokers: 2"));
    }

    @Test
    void withNothingInFlightAQuestionIsAnsweredAtOnce() {
        assertThat(fixture.submit(query())).containsExactly(new Answered<>("brokers: 0"));
        fixture.quorum.commitOwnEntry();
        fixture.settle();
        assertThat(fixture.submit(query())).containsExactly(new Answered<>("brokers: 0"));
    }

    @Test
    void entriesOfRaftItselfBetweenBatchesDoNotMatter() {
        List<Outcome<String>> first = fixture.submit("first", broker(1));
        fixture.quorum.commitOwnEntry();
        fixture.quorum.commitOwnEntry();
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(first).containsExactly(new Answered<>("first"));
        fixture.submit("second", broker(2));
        fixture.quorum.commitAll();
        fixture.settle();
        assertThat(fixture.committed().brokers().all()).hasSize(2);
    }

    @Test
    void commandsInFlightHaveAnUnknownOutcomeWhenLeadershipEnds() {
        List<Outcome<String>> command = fixture.submit("first", broker(1));
        List<Outcome<String>> query = fixture.submit(query());
        fixture.quorum.leaderStops();
        fixture.settle();

        assertThat(command).containsExactly(QuorumController.deposed());
        assertThat(query).containsExactly(QuorumController.notActive());
        assertThat(fixture.quorum.resigned()).isEmpty();

        fixture.quorum.commitAll();
        fixture.settle();
        assertThat(fixture.committed().brokers().all()).hasSize(1);
        assertThat(command).hasSize(1);
    }

    @Test
    void aFailedProposalEndsTheTerm() {
        List<Outcome<String>> first = fixture.submit("first", broker(1));
        List<Outcome<String>> second = fixture.submit("second", broker(2));
        fixture.quorum.fail(0);
        fixture.settle();

        assertThat(first).containsExactly(QuorumController.deposed());
        assertThat(second).containsExactly(QuorumController.deposed());
        assertThat(fixture.isActive()).isFalse();
        assertThat(fixture.quorum.resigned()).containsExactly(1);
        assertThat(fixture.submit("third", broker(3))).containsExactly(QuorumController.notActive());
    }

    @Test
    void aBatchThatIsCommittedWithoutTheOneBeforeItEndsTheTerm() {
        List<Outcome<String>> first = fixture.submit("first", broker(1));
        List<Outcome<String>> second = fixture.submit("second", broker(2));
        fixture.quorum.lose(0);
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(first).containsExactly(QuorumController.deposed());
        assertThat(second).containsExactly(QuorumController.deposed());
        assertThat(fixture.quorum.resigned()).containsExactly(1);
        assertThat(fixture.committed().brokers().all()).isEmpty();
    }

    @Test
    void theNextTermDecidesOnWhatWasCommittedAlone() {
        fixture.submit("first", broker(1));
        fixture.submit("second", broker(2));
        fixture.quorum.commit(0);
        fixture.quorum.lose(0);
        fixture.quorum.leaderStops();
        fixture.activate(2);

        assertThat(fixture.submit(query())).containsExactly(new Answered<>("brokers: 1"));
    }

    @Test
    void aFailedProposalOfAnEarlierTermIsIgnored() {
        fixture.submit("first", broker(1));
        fixture.quorum.leaderStops();
        fixture.quorum.leaderStarts(2);
        fixture.settle();
        fixture.quorum.fail(0);
        fixture.quorum.lose(0);
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(fixture.isActive()).isTrue();
        assertThat(fixture.quorum.resigned()).isEmpty();
    }

    @Test
    void commandsBeyondTheBoundOfTheFlightWaitForTheirTurn() {
        ControllerFixture small = active(SMALL);
        List<Outcome<String>> outcomes = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            int id = i;
            small.shard.execute(() -> small.controller.submit(
                    (image, _) -> new ControllerResult<>(List.of(broker(id).apply(image)), "" + id),
                    outcomes::add));
        }
        small.settle();
        assertThat(small.inFlight()).hasSize(3);

        small.quorum.commit(0);
        small.settle();
        assertThat(small.inFlight()).hasSize(3);
        assertThat(outcomes).containsExactly(new Answered<>("0"));

        small.quorum.commitAll();
        small.settle();
        small.quorum.commitAll();
        small.settle();
        assertThat(outcomes).extracting(each -> ((Answered<String>) each).response())
                .containsExactly("0", "1", "2", "3", "4");
    }

    @Test
    void aCommandBeyondTheBoundOfTheQueueIsNotDone() {
        ControllerFixture small = active(SMALL);
        for (int i = 0; i < 5; i++)
            assertThat(small.submit("done", broker(i))).isEmpty();

        assertThat(small.submit("one too many", broker(5))).singleElement()
                .satisfies(ControllerFixture::requireOverloaded);
    }

    @Test
    void aRequestBeyondTheBytesOfTheQueueIsNotDone() {
        ControllerFixture small = active(SMALL);
        for (int i = 0; i < 3; i++)
            small.submit("done", broker(i));
        ControllerCommand<String> large = new ControllerCommand<>() {
            @Override
            public ControllerResult<String> decide(ClusterImage image, DecisionContext context) {
                return ControllerResult.withoutRecords("large");
            }

            @Override
            public int requestBytes() {
                return SMALL.queuedBytes() + 1;
            }
        };

        assertThat(small.submit(large)).singleElement().satisfies(ControllerFixture::requireOverloaded);
    }

    @Test
    void questionsThatWaitAreBoundedToo() {
        ControllerFixture small = active(SMALL);
        small.submit("done", broker(0));
        for (int i = 0; i < 5; i++)
            assertThat(small.submit(query())).isEmpty();

        assertThat(small.submit(query())).singleElement().satisfies(ControllerFixture::requireOverloaded);
        small.quorum.commitAll();
        small.settle();
        assertThat(small.submit(query())).containsExactly(new Answered<>("brokers: 1"));
    }

    @Test
    void batchesStopNowAndThenUntilTheSpeculativeImageIsTheCommittedOneAgain() {
        ControllerFixture small = active(SMALL);
        for (int i = 0; i < SMALL.batchesUntilRebased() - 1; i++) {
            small.submit("done", broker(i));
            if (i > 0)
                small.quorum.commit(0);
        }
        small.submit("done", broker(10));
        small.submit("waits", broker(11));
        assertThat(small.inFlight()).hasSize(2);

        small.quorum.commitAll();
        small.settle();
        assertThat(small.inFlight()).hasSize(1);
    }

    @Test
    void aDecisionTooLargeForOneBatchIsNotDone() {
        MetadataRecord large = Events.topic(new Uuid(1, 1), "t".repeat(MetadataQuorum.MAX_ENTRY_BYTES));
        List<Outcome<String>> outcomes = fixture.submit("large", _ -> large);

        assertThat(outcomes.getFirst()).isInstanceOfSatisfying(NotDone.class, refused -> {
            assertThat(refused.error()).isEqualTo(Errors.POLICY_VIOLATION);
            assertThat(refused.reason()).contains("Split it");
        });
        assertThat(fixture.inFlight()).isEmpty();
    }

    @Test
    void aDecisionThatContradictsTheImageIsNotDoneAndTheNextOneIs() {
        List<Outcome<String>> contradiction = fixture.submit("never", _ -> Events.fenced(1, 0));
        List<Outcome<String>> next = fixture.submit("next", broker(1));
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(contradiction.getFirst()).isInstanceOfSatisfying(NotDone.class,
                refused -> assertThat(refused.error()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR));
        assertThat(next).containsExactly(new Answered<>("next"));
        assertThat(fixture.isActive()).isTrue();
    }

    @Test
    void aDecisionThatThrowsIsNotDoneAndTheNextOneIs() {
        List<Outcome<String>> mistake = fixture.submit((_, _) -> {
            throw new IllegalStateException("a mistake");
        });
        List<Outcome<String>> next = fixture.submit("next", broker(1));
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(mistake.getFirst()).isInstanceOf(NotDone.class);
        assertThat(next).containsExactly(new Answered<>("next"));
    }

    @Test
    void aCommandMayBeSubmittedFromTheAnswerOfAnother() {
        List<Outcome<String>> inner = new ArrayList<>();
        fixture.shard.execute(() -> fixture.controller.submit(
                (image, _) -> new ControllerResult<>(List.of(broker(1).apply(image)), "outer"),
                _ -> fixture.controller.submit(query(), inner::add)));
        fixture.settle();
        fixture.quorum.commitAll();
        fixture.settle();

        assertThat(inner).containsExactly(new Answered<>("brokers: 1"));
    }
}
