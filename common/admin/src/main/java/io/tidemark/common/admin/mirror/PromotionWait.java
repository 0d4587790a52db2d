package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * Waits until topics can be promoted without a loss. The comparison that ends the wait lies between two equal readings
 * of the source's offsets, so it has seen the source's final state.
 */
public final class PromotionWait {
    private static final long POLL_MS = 250;

    /** How long a dry run waits for copies to catch up, so that they can be verified. */
    private static final long CATCH_UP_MS = 10_000;

    private final MirrorClient mirrors;
    private final MirrorTransport transport;
    private final String topics;
    private final Duration quiet;
    private final long deadlineMs;
    private final Predicate<Discrepancy> isAccepted;

    private MirrorView view;
    private SourceEnds source = new SourceEnds(Map.of(), Map.of());
    private long unchangedSinceMs;
    private List<TopicPartition> lastWritten = List.of();

    /** @param topics the pattern that has selected the topics of the view */
    public PromotionWait(MirrorClient mirrors, MirrorView view, String topics, Duration quiet, Duration limit,
            Predicate<Discrepancy> isAccepted) {
        this.mirrors = mirrors;
        this.transport = mirrors.transport();
        this.view = view;
        this.topics = topics;
        this.quiet = quiet;
        deadlineMs = transport.monotonicMs() + limit.toMillis();
        this.isAccepted = isAccepted;
        unchangedSinceMs = transport.monotonicMs();
    }

    /** The mirror as it was last compared. */
    public MirrorView view() {
        return view;
    }

    /** The last reading of the source. */
    public SourceEnds source() {
        return source;
    }

    /**
     * Returns all present obstacles, after the verifications that it has started. It comes first, so that an operator
     * can remove them before stopping the writers.
     *
     * @param isDryRun whether a copy that remains unverified is a lasting obstacle
     */
    public List<PromotionObstacle> survey(boolean isDryRun, Consumer<String> waitingFor)
            throws CommandException {
        long catchUpEndMs = transport.monotonicMs() + (isDryRun ? CATCH_UP_MS : 0);
        List<PromotionObstacle> found = synchronize();
        for (boolean isFirst = true; transport.monotonicMs() < deadlineMs; isFirst = false) {
            // An earlier result is renewed once; a copy that differs is compared again and again while clients write.
            boolean isWaiting = isVerifying() ? isFirst || isUnverified()
                    : isUnverified() && transport.monotonicMs() < catchUpEndMs;
            if (!isWaiting)
                break;
            awaitVerifications(waitingFor);
            found = synchronize();
        }
        List<PromotionObstacle> obstacles = new ArrayList<>(found);
        if (isDryRun && isUnverified())
            obstacles.add(PromotionObstacle.lasting(
                    "not all compacted copies are verified; repeat the dry run when they have no lag, or with a longer --wait"));
        readSource();
        obstacles.addAll(PromotionObstacle.inLogs(view, source));
        return obstacles;
    }

    private boolean isVerifying() {
        return view.partitions().stream().anyMatch(CopiedPartition::isBeingVerified);
    }

    private boolean isUnverified() {
        return view.findings().stream().anyMatch(Discrepancy::awaitsVerification);
    }

    private void awaitVerifications(Consumer<String> waitingFor) throws CommandException {
        do {
            waitingFor.accept("compacted copies are compared with the source");
            transport.pause(POLL_MS);
            view = mirrors.describe(view.name(), topics);
        } while (isVerifying() && transport.monotonicMs() < deadlineMs);
    }

    /** Returns as soon as there is no obstacle, and reports them until then. */
    public void await(Consumer<String> waitingFor) throws CommandException {
        long endMs = Math.max(deadlineMs, transport.monotonicMs()) + quiet.toMillis();
        for (List<PromotionObstacle> obstacles = poll(); !obstacles.isEmpty(); obstacles = poll()) {
            if (transport.monotonicMs() >= endMs)
                throw new CommandException("Nothing was promoted within the time of --wait: "
                        + PromotionObstacle.summary(obstacles));
            waitingFor.accept(PromotionObstacle.summary(obstacles));
            transport.pause(POLL_MS);
        }
    }

    private List<PromotionObstacle> poll() {
        try {
            long askedMs = transport.monotonicMs();
            return readSource() || askedMs - unchangedSinceMs < quiet.toMillis() ? writers() : compare();
        } catch (CommandException e) {
            return List.of(PromotionObstacle.lasting(String.valueOf(e.getMessage())));
        }
    }

    private List<PromotionObstacle> compare() throws CommandException {
        // Offsets of groups are clamped to the logs here, so those must be complete before the synchronization.
        view = mirrors.describe(view.name(), topics);
        List<PromotionObstacle> obstacles = new ArrayList<>(PromotionObstacle.inLogs(view, source));
        if (!obstacles.isEmpty())
            return obstacles;
        obstacles.addAll(synchronize());
        obstacles.addAll(PromotionObstacle.inLogs(view, source));
        return readSource() ? writers() : obstacles;
    }

    private List<PromotionObstacle> synchronize() throws CommandException {
        long requestedMs = transport.monotonicMs();
        view = mirrors.synchronize(view.name(), topics);
        return PromotionObstacle.inSynchronization(view, transport.monotonicMs() - requestedMs,
                isAccepted);
    }

    /** Returns whether the source has changed. */
    private boolean readSource() throws CommandException {
        SourceEnds earlier = source;
        source = mirrors.sourceEnds(view.name(), topics).of(view.readOnlyNames());
        if (source.partitions().equals(earlier.partitions()))
            return false;
        unchangedSinceMs = transport.monotonicMs();
        lastWritten = earlier.partitions().isEmpty() ? List.of() : source.changedSince(earlier);
        return true;
    }

    private List<PromotionObstacle> writers() {
        return lastWritten.isEmpty()
                ? List.of(
                        PromotionObstacle.passing("the source must be quiet for " + quiet.toMillis() + " ms"))
                : lastWritten.stream()
                        .map(each -> PromotionObstacle.passing("clients of the source write to " + each))
                        .toList();
    }
}
