package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.mirror.SourceEnds.SourceEnd;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.mirror.CopyProgress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A reason not to promote yet.
 *
 * @param isLasting whether it may remain when the source's clients have stopped
 */
public record PromotionObstacle(String text, boolean isLasting) {
    /** Compares the logs of both clusters. */
    static List<PromotionObstacle> inLogs(MirrorView view, SourceEnds source) {
        Map<TopicPartition, SourceEnd> unmatched = new LinkedHashMap<>(
                source.of(view.readOnlyNames()).partitions());
        List<PromotionObstacle> obstacles = new ArrayList<>();
        for (CopiedPartition copy : view.partitions())
            Optional.ofNullable(inLog(copy, unmatched.remove(copy.id()))).ifPresent(obstacles::add);
        unmatched.keySet().forEach(each -> obstacles.add(passing(each + " does not exist here yet")));
        return obstacles;
    }

    private static @Nullable PromotionObstacle inLog(CopiedPartition copy, @Nullable SourceEnd source) {
        if (!copy.isCopying())
            return new PromotionObstacle(copy.text(), copy.isHalted() || !copy.problem().isEmpty());
        PromotionObstacle difference = inEnds(copy, source);
        return difference == null || difference.isLasting || copy.problem().isEmpty() ? difference
                : lasting(difference.text + ": " + copy.problem());
    }

    private static @Nullable PromotionObstacle inEnds(CopiedPartition copy, @Nullable SourceEnd source) {
        if (source == null || source.highWatermark() < 0)
            return lasting("the source has not reported the end of " + copy.id());
        UuidValue copiedId = copy.topic().getSourceTopicId();
        if (!copiedId.equals(UuidValue.getDefaultInstance()) && !copiedId.equals(source.topicId()))
            return lasting("the source has recreated the topic of " + copy.id());
        if (source.hasOpenTransaction())
            return passing("a transaction is open in " + copy.id() + " at the source");
        CopyProgress here = copy.progress().orElseThrow();
        if (here.getLogEndOffset() != source.highWatermark())
            return new PromotionObstacle("%s ends at %d here, and at %d at the source".formatted(copy.id(),
                    here.getLogEndOffset(), source.highWatermark()),
                    here.getLogEndOffset() > source.highWatermark());
        return here.getHighWatermark() == here.getLogEndOffset() ? null
                : passing(copy.id() + " is not yet replicated here");
    }

    /** Examines the result of a synchronization that was requested some time ago. */
    static List<PromotionObstacle> inSynchronization(MirrorView view, long requestedAgoMs,
            Predicate<Discrepancy> isAccepted) {
        List<PromotionObstacle> obstacles = new ArrayList<>();
        view.unanswered().forEach(each -> obstacles.add(lasting(each)));
        boolean isComplete = view.synchronizedAgoMs().orElse(Long.MAX_VALUE) <= requestedAgoMs;
        view.findings().stream().filter(
                each -> each.blocking() && !(isComplete && !each.isOfRecords() && isAccepted.test(each)))
                .forEach(each -> obstacles.add(new PromotionObstacle(each.text(), each.needsOperator())));
        if (!isComplete && obstacles.isEmpty())
            obstacles.add(lasting("not all brokers have copied the latest configs and offsets"));
        return obstacles;
    }

    static PromotionObstacle passing(String text) {
        return new PromotionObstacle(text, false);
    }

    static PromotionObstacle lasting(String text) {
        return new PromotionObstacle(text, true);
    }

    static String summary(List<PromotionObstacle> obstacles) {
        return obstacles.stream().filter(PromotionObstacle::isLasting).findFirst()
                .orElse(obstacles.getFirst()).text()
                + (obstacles.size() == 1 ? ""
                        : " (and " + ConsoleText.number(obstacles.size() - 1L) + " more)");
    }
}
