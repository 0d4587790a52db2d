package io.tidemark.broker.mirror.verify;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.CopyVerification;
import io.tidemark.common.mirror.CopyVerification.Result;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.port.Clock;
import io.tidemark.common.text.Printable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the comparisons of the copies that this broker leads, and keeps the last result of each for its leader epoch.
 * Equality that was found once lasts until the copy passes another gap. Thread-safe; does not block.
 */
public final class CopyVerifier {
    /** Which copies are compared. */
    public enum Demand {
        NONE,
        /** Those in which this leader has passed a gap. Otherwise each restart would read all compacted topics. */
        BACKGROUND,
        /** Those whose equality is not proven. */
        PROMOTION,
        ALL
    }

    /** Compares one copy with its source. Blocks. */
    @FunctionalInterface
    public interface CopyComparator {
        CopyVerification compare(String mirror, CopyProgress copy) throws IOException;
    }

    /** A copy that is further behind is not compared. */
    static final int MAX_LAG_MS = 5_000;

    /** How long a comparison that has proven nothing is not repeated for a promotion, and any in the background. */
    static final int PROMOTION_PAUSE_MS = 5_000;
    static final int BACKGROUND_PAUSE_MS = 3_600_000;

    private static final int MAX_PROBLEM_CHARS = 300;
    private static final Logger LOG = LoggerFactory.getLogger(CopyVerifier.class);

    private record CopyId(Uuid topicId, int partition, int leaderEpoch) {
        static CopyId of(CopyProgress copy) {
            return new CopyId(UuidValues.toUuid(copy.getTopicId()), copy.getPartition(),
                    copy.getLeaderEpoch());
        }
    }

    /** @param before the copy when the comparison was queued; the result covers its gaps */
    private record Finished(CopyVerification verification, CopyProgress before, long atMs) {}

    private final Clock clock;
    private final Executor threads;
    private final CopyComparator comparator;
    private final Map<CopyId, Finished> finished = new ConcurrentHashMap<>();
    private final Map<CopyId, CopyProgress> running = new ConcurrentHashMap<>();

    public CopyVerifier(Clock clock, Executor threads, CopyComparator comparator) {
        this.clock = clock;
        this.threads = threads;
        this.comparator = comparator;
    }

    /** Starts comparisons, and returns the description with their states and findings. */
    public MirrorDescription review(MirrorDescription mirror, Demand demand) {
        String name = mirror.getDefinition().getName();
        List<CopyProgress> copies = review(name, mirror.getPartitionsList(), demand);
        return mirror.toBuilder().clearPartitions().addAllPartitions(copies)
                .addAllFindings(CopyFindings.of(name, copies, demand == Demand.PROMOTION)).build();
    }

    /** Starts comparisons, and returns the copies with their states. */
    public List<CopyProgress> review(String mirror, List<CopyProgress> copies, Demand demand) {
        return copies.stream().map(copy -> {
            // In this order a comparison that ends meanwhile is seen as running, or with its result.
            boolean isRunning = running.containsKey(CopyId.of(copy));
            Finished last = finished.get(CopyId.of(copy));
            CopyProgress.Builder reviewed = copy.toBuilder();
            if (last != null && (last.verification().getResult() != Result.EQUAL
                    || last.before().getGaps().getEndOffset() == copy.getGaps().getEndOffset()))
                reviewed.setVerification(last.verification());
            boolean isDue = !isRunning && isCaughtUp(copy) && isDue(reviewed.build(), demand);
            reviewed.getVerificationBuilder().setRunning(isRunning || (isDue && start(mirror, copy)));
            return reviewed.build();
        }).toList();
    }

    private static boolean isCaughtUp(CopyProgress copy) {
        return copy.getState() == CopyState.COPYING && copy.hasLagMs() && copy.getLagMs() <= MAX_LAG_MS;
    }

    private boolean isDue(CopyProgress copy, Demand demand) {
        Finished last = finished.get(CopyId.of(copy));
        Result result = copy.getVerification().getResult();
        long ageMs = last == null ? Long.MAX_VALUE : clock.monotonicMs() - last.atMs();
        // Only later records can replace the values that differ.
        boolean isFinal = last != null && result == Result.DIFFERENT
                && last.before().getLogEndOffset() == copy.getLogEndOffset();
        boolean isOpen = !CopyFindings.isProven(copy) && !isFinal;
        return switch (demand) {
            case NONE -> false;
            case BACKGROUND -> isOpen && copy.getGaps().getObserved() && ageMs >= BACKGROUND_PAUSE_MS;
            case PROMOTION -> isOpen && (result == Result.UNVERIFIED || ageMs >= PROMOTION_PAUSE_MS);
            case ALL -> true;
        };
    }

    /** Returns false if the queue is full; a later request starts it. */
    private boolean start(String mirror, CopyProgress copy) {
        try {
            if (running.putIfAbsent(CopyId.of(copy), copy) == null)
                threads.execute(() -> run(mirror, copy));
            return true;
        } catch (RejectedExecutionException full) {
            running.remove(CopyId.of(copy));
            return false;
        }
    }

    private void run(String mirror, CopyProgress copy) {
        CopyVerification verification;
        try {
            verification = comparator.compare(mirror, copy);
        } catch (IOException | RuntimeException e) {
            verification = CopyVerification.newBuilder().setResult(Result.INCONCLUSIVE)
                    .setProblem(Printable.of(SyncFailure.describe(e), MAX_PROBLEM_CHARS)).build();
        }
        if (verification.getResult() == Result.DIFFERENT)
            LOG.error("The copy of {}-{} differs from the source of mirror {}: {}", copy.getTopic(),
                    copy.getPartition(), mirror, verification.getProblem());
        Finished now = new Finished(verification, copy, clock.monotonicMs());
        // A failure to read does not refute a difference.
        finished.merge(CopyId.of(copy), now,
                (last, _) -> now.verification().getResult() == Result.INCONCLUSIVE
                        && last.verification().getResult() == Result.DIFFERENT
                                ? new Finished(last.verification(), last.before(), now.atMs()) : now);
        running.remove(CopyId.of(copy));
    }

    /** Forgets the results of leader epochs that have ended. */
    public void retain(ClusterImage image) {
        finished.keySet().removeIf(id -> {
            PartitionImage partition = image.topics().partition(id.topicId(), id.partition());
            return partition == null || partition.leaderEpoch() > id.leaderEpoch();
        });
    }
}
