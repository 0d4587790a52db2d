package io.tidemark.broker.mirror.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.mirror.verify.CopyVerifier.Demand;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.mirror.CopyGaps;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.mirror.CopyVerification.Result;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopyVerifierTest {
    private final SimulatedClock clock = new SimulatedScheduler(0).clock();
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private final CopyProgress.Builder copy = CopyProgress.newBuilder().setTopic("t")
            .setState(CopyState.COPYING)
            .setLagMs(0).setLogEndOffset(10)
            .setGaps(CopyGaps.newBuilder().setCompacted(true).setEndOffset(5));
    private Result result = Result.EQUAL;
    private boolean isFull;
    private final CopyVerifier verifier = new CopyVerifier(clock, task -> {
        if (isFull)
            throw new RejectedExecutionException();
        queued.add(task);
    }, (_, _) -> {
        if (result == Result.INCONCLUSIVE)
            throw new IOException("No answer.");
        return CopyVerification.newBuilder().setResult(result).build();
    });

    private List<MirrorFinding> findings(Demand demand) {
        return verifier.review(
                MirrorDescription.newBuilder().setDefinition(Events.mirror("m")).addPartitions(copy).build(),
                demand).getFindingsList();
    }

    /** Returns whether a demand starts a comparison, and runs it. */
    private boolean compares(Demand demand) {
        findings(demand);
        findings(demand);
        assertThat(queued).hasSizeLessThan(2);
        Optional<Runnable> task = Optional.ofNullable(queued.poll());
        task.ifPresent(Runnable::run);
        return task.isPresent();
    }

    @Test
    void aCopyWithoutGapsIsComparedOnlyOnRequest() {
        copy.getGapsBuilder().setEndOffset(0);
        assertThat(findings(Demand.PROMOTION)).isEmpty();
        assertThat(compares(Demand.PROMOTION)).isFalse();
        result = Result.DIFFERENT;
        assertThat(compares(Demand.ALL)).isTrue();
        assertThat(findings(Demand.NONE)).singleElement().matches(MirrorFinding::getBlocking);
    }

    @Test
    void equalityLastsUntilTheNextGapOrLeader() {
        assertThat(findings(Demand.NONE)).singleElement().matches(each -> !each.getBlocking());
        assertThat(findings(Demand.PROMOTION)).singleElement()
                .matches(each -> each.getBlocking() && each.getPending());
        for (Runnable change : List.<Runnable>of(() -> {}, () -> copy.getGapsBuilder().setEndOffset(15),
                () -> copy.setLeaderEpoch(1), () -> copy.getTopicIdBuilder().setLow(9))) {
            change.run();
            assertThat(compares(Demand.PROMOTION)).isTrue();
            copy.setLogEndOffset(copy.getLogEndOffset() + 10);
            assertThat(findings(Demand.PROMOTION)).isEmpty();
            assertThat(queued).isEmpty();
        }
    }

    @Test
    void aDifferenceStaysUntilALaterComparisonFindsNone() {
        result = Result.DIFFERENT;
        compares(Demand.PROMOTION);
        clock.advanceMs(CopyVerifier.PROMOTION_PAUSE_MS);
        assertThat(compares(Demand.PROMOTION)).isFalse();
        copy.setLogEndOffset(11);
        result = Result.INCONCLUSIVE;
        assertThat(compares(Demand.PROMOTION)).isTrue();
        assertThat(findings(Demand.NONE)).singleElement().asString().contains("recopy m --topics t");
        result = Result.EQUAL;
        assertThat(compares(Demand.PROMOTION)).isFalse();
        clock.advanceMs(CopyVerifier.PROMOTION_PAUSE_MS);
        assertThat(compares(Demand.PROMOTION)).isTrue();
        assertThat(findings(Demand.PROMOTION)).isEmpty();
    }

    @Test
    void aFailureToReadBlocksAPromotion() {
        result = Result.INCONCLUSIVE;
        compares(Demand.PROMOTION);
        assertThat(findings(Demand.PROMOTION)).singleElement()
                .matches(each -> each.getBlocking() && !each.getPending()
                        && each.getMessage().contains("No answer."));
    }

    @Test
    void onlyObservedGapsAreVerifiedInTheBackgroundAndOnceAnHour() {
        assertThat(compares(Demand.BACKGROUND)).isFalse();
        copy.getGapsBuilder().setObserved(true);
        assertThat(compares(Demand.BACKGROUND)).isTrue();
        copy.getGapsBuilder().setEndOffset(9);
        assertThat(compares(Demand.BACKGROUND)).isFalse();
        clock.advanceMs(CopyVerifier.BACKGROUND_PAUSE_MS);
        assertThat(compares(Demand.BACKGROUND)).isTrue();
    }

    @Test
    void aCopyThatLagsOrFindsTheQueueFullIsComparedLater() {
        copy.setLagMs(CopyVerifier.MAX_LAG_MS + 1);
        assertThat(compares(Demand.ALL)).isFalse();
        copy.setLagMs(CopyVerifier.MAX_LAG_MS);
        isFull = true;
        assertThat(compares(Demand.ALL)).isFalse();
        isFull = false;
        assertThat(compares(Demand.ALL)).isTrue();
    }

    @Test
    void theResultOfADeletedTopicIsForgotten() {
        compares(Demand.ALL);
        verifier.retain(ClusterImage.EMPTY);
        assertThat(compares(Demand.PROMOTION)).isTrue();
    }

    @Test
    void recordsThatTheSourceHasDeletedAreListedForALimitedNumberOfTopics() {
        copy.clearGaps().setSourceLogStartOffset(4);
        List<CopyProgress> copies = IntStream.range(0, CopyFindings.MAX_TOPICS + 2)
                .mapToObj(i -> copy.setTopic("t" + i).build()).toList();
        List<MirrorFinding> findings = CopyFindings.of("m", copies, true);
        assertThat(findings).hasSize(CopyFindings.MAX_TOPICS + 1).noneMatch(MirrorFinding::getBlocking);
        assertThat(findings.getFirst().getMessage()).contains("offsets 0 to 3, which the source has deleted");
        assertThat(findings.getLast().getMessage()).startsWith("2 more");
    }
}
