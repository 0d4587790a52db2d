package io.tidemark.controller.decision;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;

/**
 * A decision about many partitions that is taken in steps. Each step handles the next partitions on the newest image,
 * and its records are committed as a whole. Other decisions are taken between two steps, so a step relies on nothing
 * that an earlier one read. The result (a fenced broker, for instance) is in the last step's records, after everything
 * that must precede it. Not thread-safe.
 */
public interface Sweep {
    /**
     * Takes the next step.
     *
     * @param image the newest image
     * @return the records of this step, about as many as {@link DecisionContext#stepSize} allows; none if nothing had
     *             to change
     */
    List<MetadataRecord> step(ClusterImage image, DecisionContext context);

    /** Returns whether the last step was taken. */
    boolean isDone();

    /** For the log. */
    @Override
    String toString();

    /** The most partitions that one step changes. */
    int MAX_CHANGES = 500;

    /** The most partitions that one step checks. */
    int MAX_VISITS = 37_500;
}
