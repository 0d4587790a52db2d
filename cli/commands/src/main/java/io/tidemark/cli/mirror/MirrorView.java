package io.tidemark.cli.mirror;

import io.tidemark.cli.CommandException;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorDescription;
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
import org.apache.kafka.common.TopicPartition;

/**
 * A mirror, joined from the brokers' descriptions.
 *
 * @param parts one of each broker that has answered; the first is that with the newest metadata
 * @param unanswered why each of the others is missing
 */
record MirrorView(List<MirrorDescription> parts, List<String> unanswered) {
    MirrorChanged definition() {
        return parts.getFirst().getDefinition();
    }

    String name() {
        return definition().getName();
    }

    List<MirroredTopicDescription> topics() {
        return parts.getFirst().getTopicsList().stream().sorted(Comparator.comparing(MirroredTopicDescription::getName)).toList();
    }

    List<MirroredTopicDescription> readOnlyTopics() {
        return topics().stream().filter(each -> !each.getState().getPromoted()).toList();
    }

    List<MirroredTopicDescription> promotedTopics() {
        return topics().stream().filter(each -> each.getState().getPromoted()).toList();
    }

    Set<String> readOnlyNames() {
        return readOnlyTopics().stream().map(MirroredTopicDescription::getName).collect(Collectors.toSet());
    }

    /** Fails if the mirror has ended, or a pattern has selected no read-only topic. */
    MirrorView requirePromotable(String pattern) throws CommandException {
        if (definition().getEnded())
            throw new CommandException("Mirror '" + name() + "' is already promoted");
        if (!pattern.isEmpty() && readOnlyTopics().isEmpty())
            throw new CommandException("No read-only topic matches '%s'; 'tidemark mirror status %s' lists them".formatted(pattern, name()));
        return this;
    }

    /** Returns whether some broker may still treat one of these topics as read-only. */
    boolean isAnyReadOnly(Set<String> names) {
        return !unanswered.isEmpty() || parts.stream().anyMatch(part -> part.getPartitionsList().stream().anyMatch(each -> names.contains(each.getTopic()))
                || part.getTopicsList().stream().anyMatch(each -> !each.getState().getPromoted() && names.contains(each.getName())));
    }

    /** Returns all read-only partitions, in order. Of two leaders' reports, that of the later epoch counts. */
    List<CopiedPartition> partitions() {
        Map<TopicPartition, CopyProgress> reported = parts.stream().flatMap(each -> each.getPartitionsList().stream())
                .collect(Collectors.toMap(each -> new TopicPartition(each.getTopic(), each.getPartition()), each -> each,
                        BinaryOperator.maxBy(Comparator.comparingInt(CopyProgress::getLeaderEpoch))));
        return readOnlyTopics().stream().flatMap(topic -> IntStream.range(0, topic.getPartitionCount())
                .mapToObj(number -> new TopicPartition(topic.getName(), number))
                .map(id -> new CopiedPartition(id, topic.getState(), Optional.ofNullable(reported.get(id))))).toList();
    }

    List<Discrepancy> findings() {
        return Discrepancy.all(parts.stream().flatMap(each -> each.getFindingsList().stream()));
    }

    /** Returns the age of the oldest of the brokers' last complete synchronizations; empty if one is unknown. */
    OptionalLong synchronizedAgoMs() {
        return unanswered.isEmpty() && parts.stream().allMatch(MirrorDescription::hasSynchronizedAgoMs)
                ? parts.stream().mapToLong(MirrorDescription::getSynchronizedAgoMs).max() : OptionalLong.empty();
    }
}
