package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.status.RedriveResult;
import io.tidemark.common.status.RedriveResult.Outcome;
import io.tidemark.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TargetedSenderTest {
    private static final OffsetAndMetadata PROGRESS = new OffsetAndMetadata(8);

    private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    private final List<Long> delivered = new ArrayList<>();
    private final List<RestoredRecord> appended = new ArrayList<>();
    private final RedriveReport report = new RedriveReport(null, false, _ -> {}, new SimulatedClock());
    private Outcome outcome = Outcome.STORED;
    private int lastStep = 4;

    /** The run is killed before or after one of its calls. */
    private int momentsLeft = Integer.MAX_VALUE;

    private void mayBeKilled() {
        if (momentsLeft-- == 0)
            throw new IllegalStateException("killed");
    }

    private TargetedSender begin(boolean mayAppend) throws CommandException {
        TargetedSender sender = new TargetedSender((_, step) -> {
            mayBeKilled();
            if (!step.offsets().isEmpty() && step.number() > lastStep) {
                lastStep = step.number();
                delivered.addAll(step.offsets());
            }
            mayBeKilled();
            return RedriveResult.newBuilder().setOutcome(outcome).setLastStep(lastStep).build();
        }, (records, progress) -> {
            mayBeKilled();
            appended.addAll(records);
            committed.putAll(progress);
            mayBeKilled();
            return Map.of();
        }, mayAppend, report);
        sender.resume(Map.copyOf(committed));
        return sender;
    }

    private static RestoredRecord record(long offset, boolean isInLog) throws MalformedLetter {
        RestoredRecord found = RestoredRecord.of(
                DeadLetter.parse(LetterFixture.letter(offset, offset, "poison")),
                Optional.of(LetterFixture.record(LetterFixture.ORDERS, offset, 0, "k", "v", Map.of())));
        return new RestoredRecord(found.letter(), found.record(), isInLog);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void eachRecordIsDeliveredOnceWheneverARunIsKilled(int moment) throws Exception {
        List<RestoredRecord> records = List.of(record(5_000_000_000L, true), record(6, true));
        momentsLeft = moment;
        assertThatThrownBy(() -> begin(false).send(records, LetterFixture.LETTERS, PROGRESS))
                .hasMessage("killed");

        TargetedSender next = begin(false);
        if (!committed.containsKey(LetterFixture.LETTERS))
            next.send(records, LetterFixture.LETTERS, PROGRESS);
        next.send(List.of(record(7, true)), LetterFixture.LETTERS, PROGRESS);

        assertThat(delivered).containsExactly(6L, 5_000_000_000L, 7L);
        assertThat(appended).isEmpty();
        assertThat(RedriveStep.incomplete(committed)).isEmpty();
    }

    @Test
    void onlyARecordThatIsGoneIsAppendedAndOnlyOnRequest() throws Exception {
        RestoredRecord gone = record(1, false);
        List<RestoredRecord> records = List.of(gone, record(2, true));

        assertThat(begin(false).send(records, LetterFixture.LETTERS, PROGRESS)).containsOnlyKeys(gone);
        assertThat(committed).isEmpty();

        assertThat(begin(true).send(records, LetterFixture.LETTERS, PROGRESS)).isEmpty();
        assertThat(appended).containsExactly(gone);
        assertThat(delivered).containsExactly(2L);
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_STATE", "EARLIER_RELEASE"})
    void aLetterStaysIfItsLeaderCannotDeliverIt(Outcome answer) throws Exception {
        outcome = answer;

        assertThat(begin(false).send(List.of(record(2, true)), LetterFixture.LETTERS, PROGRESS)).hasSize(1);

        assertThat(committed).isEmpty();
        assertThat(report.needingAppend()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "1,", "1,?", "1,1y2p0ij32e8e7,1"})
    void aDamagedStepIsReported(String text) {
        committed.put(LetterFixture.ORDERS, new OffsetAndMetadata(0, "redriven-step:" + text));

        assertThatThrownBy(() -> begin(false)).isInstanceOf(CommandException.class)
                .hasMessageContaining("damaged");
    }
}
