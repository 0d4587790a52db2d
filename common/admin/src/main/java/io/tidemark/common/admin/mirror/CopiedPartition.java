package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.health.MirrorFindings;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.CopyVerification;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * A read-only partition.
 *
 * @param progress empty if no leader has reported it
 */
public record CopiedPartition(TopicPartition id, MirroredTopicChanged topic,
        Optional<CopyProgress> progress) {
    public String state() {
        return progress.map(each -> each.getState().name().toLowerCase(Locale.ROOT)).orElse("unknown");
    }

    public boolean isCopying() {
        return progress.filter(each -> each.getState() == CopyState.COPYING).isPresent();
    }

    public boolean isHalted() {
        return progress.filter(MirrorFindings::isHalted).isPresent();
    }

    public boolean isBeingVerified() {
        return progress.filter(each -> each.getVerification().getRunning()).isPresent();
    }

    public boolean isDifferent() {
        return progress
                .filter(each -> each.getVerification().getResult() == CopyVerification.Result.DIFFERENT)
                .isPresent();
    }

    String problem() {
        return progress.map(CopyProgress::getProblem)
                .orElse("No leader here reports it; see 'tidemark cluster status'.");
    }

    /** Describes the state, with cause and remedy if something is wrong. */
    public String text() {
        return id + " is " + state() + (problem().isEmpty() ? "" : ": " + problem());
    }

    public Optional<Long> lagRecords() {
        return progress.filter(CopyProgress::hasLagRecords).map(CopyProgress::getLagRecords);
    }

    public Optional<Long> lagMs() {
        return progress.filter(CopyProgress::hasLagMs).map(CopyProgress::getLagMs);
    }
}
