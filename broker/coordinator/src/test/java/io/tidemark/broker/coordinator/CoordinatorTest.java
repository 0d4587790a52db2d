package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.sim.LevelCost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class CoordinatorTest {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(Coordinator.class);

    private final CoordinatorFixture it = new CoordinatorFixture();

    @BeforeEach
    void lead() {
        LOG.setLevel(Level.OFF);
        it.assign(CoordinatorFixture.SELF, 1, 2);
    }

    @AfterEach
    void enableLog() {
        LOG.setLevel(null);
    }

    @Test
    void appendsAreInTheNewestStateAtOnceAndCompleteWhenCommitted() {
        List<Errors> results = it.add("a", "b");
        assertThat(results).isEmpty();
        assertThat(it.states()).containsExactly(List.of(), List.of("a", "b"));

        it.replicate();
        assertThat(results).containsExactly(Errors.NONE);
        assertThat(it.states()).containsExactly(List.of("a", "b"), List.of("a", "b"));
    }

    @Test
    void theStateIsChargedWhileItIsHeld() {
        it.add("a", "b");
        assertThat(it.words.usedBytes()).isEqualTo(2);
        it.assign(CoordinatorFixture.OTHER, 1, 2);
        assertThat(it.words.usedBytes()).isZero();

        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.words.usedBytes()).as("loaded, and not served yet").isEqualTo(2);
        it.replicate();
        assertThat(it.add("")).containsExactly(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(it.words.usedBytes()).as("dropped after an exception").isZero();
        it.passMs(2_000);
        assertThat(it.words.usedBytes()).isEqualTo(2);
    }

    @Test
    void anOperationSubmittedDuringAStepFindsItsEffects() {
        List<List<String>> seen = new ArrayList<>();
        it.submit((machine, step) -> {
            it.submitDuringStep((_, next) -> seen.add(next.newest()));
            machine.add(List.of("a"), _ -> {}, step);
        });
        assertThat(seen).containsExactly(List.of("a"));
    }

    @Test
    void aNewLeaderServesOnceItsWholeLogIsCommitted() {
        it.add("a");
        it.assign(CoordinatorFixture.OTHER, 1, 2);
        assertThat(it.add("b")).containsExactly(Errors.NOT_COORDINATOR);

        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.add("b"))
                .as("the earlier leader may have acknowledged what the high watermark does not say")
                .containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        it.replicate();
        assertThat(it.currentMachine().events).containsExactly("began with [a]");
    }

    @Test
    void aLogIsLoadedInPartsAndUnknownRecordsAreSkipped() {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < 100; i++)
            words.add(i % 10 == 3 ? "?" + i : i % 10 == 4 ? "-" + i : "word" + i);
        words.forEach(each -> it.add(each));
        it.replicate();
        it.assign(CoordinatorFixture.SELF, 1, 2);

        words.removeIf(each -> each.startsWith("?"));
        assertThat(it.currentMachine().events).containsExactly("began with " + words);
    }

    @Test
    void anUnknownRecordThatIsNotDamagedPreventsServing() {
        it.add("a");
        it.add("!");
        it.replicate();
        it.assign(CoordinatorFixture.SELF, 1, 2);
        it.passMs(1_000);
        assertThat(it.add("b")).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(it.words.usedBytes()).isZero();
        assertThat(it.machines).hasSize(1);
    }

    @Test
    void aLogThatIsNotCachedIsLoadedOffTheShard() {
        it.add("a");
        it.add("b");
        it.replicate();
        it.evict();
        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.currentMachine().events).containsExactly("began with [a, b]");
    }

    @Test
    void aDamagedLogIsRepairedBeforeTheCoordinatorServes() throws IOException {
        it.add("a");
        it.add("b");
        it.replicate();
        ByteBuffer intact = it.damage();
        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.machines).as("no replica can be reached").hasSize(1);
        assertThat(it.add("c")).containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS);

        it.repairs = (_, response) -> response.accept(new RepairResponse.Batches(2, intact.duplicate(), 2));
        it.passMs(2_000);
        assertThat(it.currentMachine().events).containsExactly("began with [a, b]");
    }

    @Test
    void aCoordinatorRefusesWhereNoReplicaHasAnIntactCopy() throws IOException {
        it.add("a");
        it.replicate();
        it.damage();
        it.repairs = (_, response) -> response.accept(new RepairResponse.NoCopy());
        it.assign(CoordinatorFixture.SELF, 1, 2);
        it.passMs(2_000);
        assertThat(it.add("b")).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void failedAppendsAreNotInTheState() {
        assertThat(it.add("x".repeat(CoordinatorFixture.MAX_BATCH_BYTES)))
                .containsExactly(Errors.MESSAGE_TOO_LARGE);
        it.assign(CoordinatorFixture.SELF, 1);
        assertThat(it.add("a")).as("too few are in sync").containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(it.states()).containsExactly(List.of(), List.of());
    }

    @Test
    void anAppendTimesOutAndItsRecordIsCommittedLater() {
        List<Errors> results = it.add("a");
        it.passMs(1_500);
        assertThat(results).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(it.states()).containsExactly(List.of(), List.of("a"));

        it.replicate();
        assertThat(results).hasSize(1);
        assertThat(it.states()).containsExactly(List.of("a"), List.of("a"));
    }

    @Test
    void pendingAppendsFailBeforeTheEndWhenAnotherBrokerLeads() {
        WordMachine machine = it.currentMachine();
        it.add("a");
        it.add("b");
        it.assign(CoordinatorFixture.OTHER, 1, 2);
        assertThat(machine.events).containsExactly("began with []", "[a]: NOT_COORDINATOR",
                "[b]: NOT_COORDINATOR", "ended: NOT_COORDINATOR");
    }

    @Test
    void pendingAppendsFailWhenTheSameBrokerLeadsInANewEpoch() {
        WordMachine machine = it.currentMachine();
        it.add("a");
        it.assign(CoordinatorFixture.SELF, 1, 2);
        it.replicate();
        assertThat(machine.events).containsExactly("began with []", "[a]: NOT_COORDINATOR",
                "ended: NOT_COORDINATOR");
        assertThat(it.currentMachine().events).containsExactly("began with [a]");
    }

    @Test
    void pendingAppendsFailEvenIfTheNewEpochCommitsTheirRecords() {
        WordMachine machine = it.currentMachine();
        it.add("a");
        it.add("b");
        it.leadAgainWithAllReplicated();
        assertThat(machine.events).containsExactly("began with []", "[a]: NOT_COORDINATOR",
                "[b]: NOT_COORDINATOR", "ended: NOT_COORDINATOR");
    }

    @Test
    void anExceptionOfTheStateMachineCausesAReload() {
        WordMachine broken = it.currentMachine();
        it.add("a");
        it.replicate();
        assertThat(it.submit((_, _) -> {
            throw new IllegalStateException("on purpose");
        })).containsExactly(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(broken.events).endsWith("ended: COORDINATOR_LOAD_IN_PROGRESS");
        assertThat(it.add("b")).containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS);

        it.passMs(1_100);
        assertThat(it.currentMachine().events).containsExactly("began with [a]");
    }

    @Test
    void recordsThatCannotBeEncodedCauseAReload() {
        assertThat(it.add("")).containsExactly(Errors.UNKNOWN_SERVER_ERROR);
        it.passMs(1_100);
        assertThat(it.machines).hasSize(2);
        assertThat(it.currentMachine().events).containsExactly("began with []");
    }

    @Test
    void aStateMachineThatThrowsAtItsEndDoesNotBlockTheNextOne() {
        it.currentMachine().failsAtTheEnd = true;
        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.currentMachine().events).containsExactly("began with []");
    }

    @Test
    void recordsTooLargeForOneBatchAreAppendedInParts() {
        List<String> words = Collections.nCopies(100, "y".repeat(50));
        List<Errors> results = new ArrayList<>();
        it.submit((machine, step) -> machine.addInParts(words, results::add, step));
        it.replicate();
        assertThat(results).containsExactly(Errors.NONE);
        assertThat(it.states()).containsExactly(words, words);
    }

    @Test
    void noPartIsAppendedAfterOneThatIsRefused() {
        List<String> words = List.of("a", "y".repeat(CoordinatorFixture.MAX_BATCH_BYTES), "b");
        List<Errors> results = new ArrayList<>();
        it.submit((machine, step) -> machine.addInParts(words, results::add, step));
        it.replicate();
        assertThat(results).containsExactly(Errors.MESSAGE_TOO_LARGE);
        assertThat(it.states()).containsExactly(List.of("a"), List.of("a"));
    }

    @Test
    void recordsHaveTheSameOffsetsWhenTheyAreLoaded() {
        it.add("a", "@");
        it.add("@");
        List<String> expected = List.of("a", "@1", "@2");
        it.replicate();
        assertThat(it.states()).containsExactly(expected, expected);

        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.currentMachine().events).containsExactly("began with " + expected);
    }

    @Test
    void deletedRecordsAreNotLoaded() {
        it.add("a", "b", "c");
        it.add("d");
        it.replicate();
        it.submit((_, step) -> step.deleteRecords(1));
        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.currentMachine().events).containsExactly("began with [b, c, d]");
    }

    @Test
    void uncommittedRecordsAreNotDeleted() {
        it.add("a");
        it.replicate();
        it.add("b");
        it.submit((_, step) -> step.deleteRecords(2));
        it.replicate();
        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.currentMachine().events).containsExactly("began with [a, b]");
    }

    @Test
    void aTimerSetAgainExpiresOnceAndNoneExpiresAfterTheEnd() {
        WordMachine machine = it.currentMachine();
        it.submit((_, step) -> {
            step.setTimer("one", 100);
            step.setTimer("two", 100);
            step.setTimer("three", 1_000);
            step.setTimer("one", 300);
            step.cancelTimer("two");
        });
        it.passMs(200);
        assertThat(machine.events).hasSize(1);
        it.passMs(200);
        assertThat(machine.events).endsWith("one rang");
        it.assign(CoordinatorFixture.OTHER, 1, 2);
        it.passMs(2_000);
        assertThat(machine.events).endsWith("one rang", "ended: NOT_COORDINATOR");
    }

    @LevelCost.Check
    void theCostOfAnUncommittedBatchStaysLevel() {
        LevelCost.require(CoordinatorLog.MAX_UNCOMMITTED, i -> {
            it.add("a");
            // The partition takes further appends once these have timed out; their batches stay uncommitted.
            if (i % 1_000 == 0)
                it.passMs(1_000);
        });
        assertThat(it.states().getLast().size()).isEqualTo(CoordinatorLog.MAX_UNCOMMITTED);
    }
}
