package io.tidemark.broker.mirror.copy;

import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Why a copy cannot go on until an operator acts.
 *
 * @param problem cause and remedy
 * @param resumption the bounds with which it can; null if there are none
 */
record Halt(CopyState state, String problem, @Nullable MirrorBounds resumption) {
    private static final String KEEP_OR_COPY = " Keep this copy with 'tidemark mirror failover --topics', or copy it again with 'tidemark mirror recopy'.";

    static final Halt DELETED = new Halt(CopyState.DELETED,
            "The source no longer has the partition. Keep this copy"
                    + " with 'tidemark mirror failover --topics', or delete the topic here.",
            null);
    static final Halt RECREATED = new Halt(CopyState.RECREATED,
            "The topic was deleted and created again at the source." + KEEP_OR_COPY, null);

    static Halt diverged(long offset, long end, @Nullable MirrorBounds resumption) {
        return new Halt(CopyState.DIVERGED, divergence(offset, end) + (resumption == null ? KEEP_OR_COPY
                : " Save those that you need, then discard them with 'tidemark mirror resume --discard'."),
                resumption);
    }

    static Halt divergedAfterCompaction(long offset, long end) {
        return new Halt(CopyState.DIVERGED, divergence(offset, end)
                + " They cannot be discarded, since the topic is or was compacted." + KEEP_OR_COPY, null);
    }

    private static String divergence(long offset, long end) {
        return "The source does not have the records of offsets %d to %d that are here.".formatted(offset,
                end - 1);
    }

    static Halt shorter(long end) {
        return new Halt(CopyState.DIVERGED, "The source's log ends before offset " + end + "." + KEEP_OR_COPY,
                null);
    }

    static Halt otherBatch(long offset) {
        return new Halt(CopyState.DIVERGED,
                "The source has another batch at offset " + offset + "." + KEEP_OR_COPY, null);
    }

    static Halt overtaken(long end, MirrorBounds resumption) {
        return new Halt(CopyState.OVERTAKEN,
                ("The source has deleted offsets %d to %d before they were copied. Save the"
                        + " earlier records if you need them, then discard them with 'tidemark mirror resume --discard'.")
                        .formatted(end, resumption.getLogStartOffset() - 1),
                resumption);
    }

    static Halt otherCluster(String expectedId, String id) {
        return failed(
                "The source's address leads to cluster %s instead of %s. Correct it with 'tidemark mirror alter'."
                        .formatted(id, expectedId));
    }

    static Halt refused(Errors error) {
        return failed(error == Errors.TOPIC_AUTHORIZATION_FAILED
                ? "The source denies access. Grant the mirror's principal Read on the topic there."
                : "The source has answered " + error + ". Look for the reason in its leader's log.");
    }

    static Halt unreadable(long offset) {
        return failed("The source's records after offset " + offset
                + " are damaged, or of a format from before Kafka 0.11."
                + " Delete them there, or copy this topic with MirrorMaker.");
    }

    static Halt notStored(String refusal) {
        return failed("Failed to store the source's records: " + refusal
                + " Check its log, or let another replica lead there.");
    }

    static Halt lastEra(int epoch) {
        return failed("The source's leader epoch " + epoch
                + " leaves no later ones. Copy this topic with MirrorMaker.");
    }

    private static Halt failed(String problem) {
        return new Halt(CopyState.FAILED, problem, null);
    }

    CopyProgress.Builder describe(CopyProgress.Builder progress) {
        progress.setState(state).setProblem(problem);
        return resumption == null ? progress : progress.setResumption(resumption);
    }
}
