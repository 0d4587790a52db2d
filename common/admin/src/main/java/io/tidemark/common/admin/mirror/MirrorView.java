package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirroredTopicDescription;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * A mirror, joined from the brokers' descriptions.
 *
 * @param parts one of each broker that has answered; the first is that with the newest metadata
 * @param unanswered why each of the others is missing
 */
public record MirrorView(List<MirrorDescription> parts, List<String> unanswered) {
    private static final MirrorFinding HIDDEN_TOPICS = MirrorFinding.newBuilder().setKind("topic")
            .setMessage("You may not describe some of the topics, so the mirror's state is unknown.").build();

    public MirrorChanged definition() {
        return parts.getFirst().getDefinition();
    }

    public String name() {
        return definition().getName();
    }

    List<MirroredTopicDescription> topics() {
        return parts.getFirst().getTopicsList().stream()
                .sorted(Comparator.comparing(MirroredTopicDescription::getName)).toList();
    }

    public List<MirroredTopicDescription> readOnlyTopics() {
        return topics().stream().filter(each -> !each.getState().getPromoted()).toList();
    }

    public List<MirroredTopicDescription> promotedTopics() {
        return topics().stream().filter(each -> each.getState().getPromoted()).toList();
    }

    /** The promoted topics that were deleted here, and are not copied again. */
    public List<String> movedTopics() {
        return parts.stream().flatMap(each -> each.getMovedTopicsList().stream()).distinct().sorted()
                .toList();
    }

    public Set<String> readOnlyNames() {
        return readOnlyTopics().stream().map(MirroredTopicDescription::getName).collect(Collectors.toSet());
    }

    /** Fails if the mirror has ended, or a pattern has selected no read-only topic. */
    public MirrorView requirePromotable(String pattern) throws CommandException {
        if (definition().getEnded())
            throw new CommandException("Mirror '" + name() + "' is already promoted");
        if (!pattern.isEmpty() && readOnlyTopics().isEmpty())
            throw new CommandException(
                    "No read-only topic matches '%s'; 'tidemark mirror status %s' lists them"
                            .formatted(pattern, name()));
        return requireAllVisible();
    }

    public MirrorView requireNotPaused() throws CommandException {
        if (definition().getPaused())
            throw new CommandException(
                    "Mirror '%1$s' is paused; 'tidemark mirror resume %1$s' lets it catch up"
                            .formatted(name()));
        return this;
    }

    public MirrorView requireAllVisible() throws CommandException {
        if (parts.getFirst().getHasHiddenTopics())
            throw new CommandException("Mirror '" + name()
                    + "' has topics that you may not describe; this needs Describe on all of them");
        return this;
    }

    /**
     * Returns whether each broker has listed the source's topics, and shows all. A pending finding proves the former too:
     * under constant transactions no synchronization may be complete.
     */
    boolean hasAllTopics() {
        return unanswered.isEmpty() && parts.stream().allMatch(part -> !part.getHasHiddenTopics()
                && (part.hasSynchronizedAgoMs()
                        || part.getFindingsList().stream().anyMatch(MirrorFinding::getPending)));
    }

    /** Returns whether some broker may still treat one of these topics as read-only. */
    boolean isAnyReadOnly(Set<String> names) {
        return !unanswered.isEmpty() || parts.stream().flatMap(each -> each.getTopicsList().stream())
                .anyMatch(each -> !each.getState().getPromoted() && names.contains(each.getName()));
    }

    /** Returns all read-only partitions, in order. Of two leaders' reports, that of the later epoch counts. */
    public List<CopiedPartition> partitions() {
        Map<TopicPartition, CopyProgress> reported = parts.stream()
                .flatMap(each -> each.getPartitionsList().stream())
                .collect(Collectors.toMap(each -> new TopicPartition(each.getTopic(), each.getPartition()),
                        each -> each,
                        BinaryOperator.maxBy(Comparator.comparingInt(CopyProgress::getLeaderEpoch))));
        return readOnlyTopics().stream().flatMap(topic -> IntStream.range(0, topic.getPartitionCount())
                .mapToObj(number -> new TopicPartition(topic.getName(), number))
                .map(id -> new CopiedPartition(id, topic.getState(), Optional.ofNullable(reported.get(id)))))
                .toList();
    }

    public List<Discrepancy> findings() {
        return Discrepancy.all(Stream.concat(parts.stream().flatMap(each -> each.getFindingsList().stream()),
                parts.getFirst().getHasHiddenTopics() ? Stream.of(HIDDEN_TOPICS) : Stream.empty()));
    }

    /** Returns the age of the oldest of the brokers' last complete synchronizations; empty if one is unknown. */
    OptionalLong synchronizedAgoMs() {
        return unanswered.isEmpty() && parts.stream().allMatch(MirrorDescription::hasSynchronizedAgoMs)
                ? parts.stream().mapToLong(MirrorDescription::getSynchronizedAgoMs).max()
                : OptionalLong.empty();
    }
}
