package io.tidemark.cli.mirror;

import io.tidemark.cli.CommandException;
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
final class PromotionWait {
    private static final long POLL_MS = 250;

    private final MirrorClient mirrors;
    private final MirrorTransport transport;
    private final String topics;
    private final Duration quiet;
    private final Predicate<Discrepancy> isAccepted;

    private MirrorView view;
    private SourceEnds source = new SourceEnds(Map.of(), Map.of());
    private long unchangedSinceMs;
    private List<TopicPartition> lastWritten = List.of();

    /** @param topics the pattern that has selected the topics of the view */
    PromotionWait(MirrorClient mirrors, MirrorView view, String topics, Duration quiet,
            Predicate<Discrepancy> isAccepted) {
        this.mirrors = mirrors;
        this.transport = mirrors.transport();
        this.view = view;
        this.topics = topics;
        this.quiet = quiet;
        this.isAccepted = isAccepted;
        unchangedSinceMs = transport.monotonicMs();
    }

    /** The mirror as it was last compared. */
    MirrorView view() {
        return view;
    }

    /** The last reading of the source. */
    SourceEnds source() {
        return source;
    }

    /** Returns all present obstacles. It comes first, so that an operator can remove them before stopping the writers. */
    List<PromotionObstacle> survey() throws CommandException {
        List<PromotionObstacle> obstacles = new ArrayList<>(synchronize());
        readSource();
        obstacles.addAll(PromotionObstacle.inLogs(view, source));
        return obstacles;
    }

    /** Returns as soon as there is no obstacle, and reports them until then. */
    void await(Duration limit, Consumer<String> waitingFor) throws CommandException {
        long deadlineMs = transport.monotonicMs() + quiet.toMillis() + limit.toMillis();
        for (List<PromotionObstacle> obstacles = poll(); !obstacles.isEmpty(); obstacles = poll()) {
            if (transport.monotonicMs() >= deadlineMs)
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
