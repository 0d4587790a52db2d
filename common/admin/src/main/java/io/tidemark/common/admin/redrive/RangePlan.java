package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.redrive.RedriveLoop.LetterRange;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Decides which part of the dead-letter topic a run reads, from the progress of earlier runs and the options. */
final class RangePlan {
    /** Subtracted from the time for which a cluster keeps offsets, since clocks differ. */
    private static final Duration MARGIN = Duration.ofMinutes(10);

    private final ClusterClient clusterClient;
    private final LogOffsets log;
    private final String group;
    private final OffsetStorage storage;
    private final Clock clock;

    RangePlan(ClusterClient clusterClient, String group, OffsetStorage storage, Clock clock) {
        this.clusterClient = clusterClient;
        this.log = new LogOffsets(clusterClient, IsolationLevel.READ_COMMITTED);
        this.group = group;
        this.storage = storage;
        this.clock = clock;
    }

    /**
     * Returns a range for each partition.
     *
     * @param from where to begin at the earliest; null for the beginning
     * @param to where to end; null for the present end
     * @param isStable whether to wait for the end of a transaction that could change the progress
     */
    List<LetterRange> ranges(List<TopicPartition> letters, @Nullable Position from, @Nullable Position to,
            boolean isStable) throws CommandException {
        Map<TopicPartition, HandledLetters> progress = progress(letters, isStable);
        Map<TopicPartition, Long> starts = log.earliest(letters);
        requireNoForgottenProgress(
                letters.stream().filter(each -> !progress.containsKey(each)).toList(), starts);
        Map<TopicPartition, Long> firsts = from == null ? starts : log.at(from, letters);
        Map<TopicPartition, Long> latest = log.latest(letters);
        Map<TopicPartition, Long> ends = to == null ? latest : log.notBeyondEnd(to, letters);
        List<LetterRange> ranges = new ArrayList<>();
        for (TopicPartition each : letters) {
            HandledLetters handled = progress.getOrDefault(each,
                    HandledLetters.before(Objects.requireNonNull(starts.get(each))));
            if (handled.offsets().next() > Objects.requireNonNull(latest.get(each)))
                throw new CommandException("The group '" + RedriveGroup.of(group)
                        + "' is beyond the end of " + each + ", which has lost records; " + decision(each));
            ranges.add(new LetterRange(each, Objects.requireNonNull(firsts.get(each)),
                    Objects.requireNonNull(ends.get(each)), handled));
        }
        return ranges;
    }

    /**
     * Fails if earlier runs may have sent some dead letters, and the cluster has forgotten it: it keeps offsets of a
     * group without members for a limited time.
     */
    private void requireNoForgottenProgress(List<TopicPartition> withoutProgress,
            Map<TopicPartition, Long> starts) throws CommandException {
        if (withoutProgress.isEmpty())
            return;
        Duration retention = storage.retention();
        Map<TopicPartition, Long> certain = log.at(
                new Position.AtTime(clock.wallMs() - retention.minus(MARGIN).toMillis()), withoutProgress);
        for (TopicPartition each : withoutProgress) {
            if (Objects.requireNonNull(certain.get(each)) > Objects.requireNonNull(starts.get(each)))
                throw new CommandException("Some dead letters in " + each + " are older than "
                        + Wording.duration(retention.toMillis())
                        + ", for which the cluster remembers what was sent back, so an earlier run may have sent them; "
                        + decision(each));
        }
    }

    private String decision(TopicPartition letters) {
        return "say where to go on with 'tidemark groups reset "
                + ShellWord.of(RedriveGroup.of(group))
                + " --topic "
                + letters.topic() + " --to POSITION', such as earliest or 7d";
    }

    /**
     * Returns the progress in those partitions that have some.
     *
     * @param isStable whether to wait for the end of a transaction that could change it
     */
    private Map<TopicPartition, HandledLetters> progress(List<TopicPartition> partitions, boolean isStable)
            throws CommandException {
        String progressGroup = RedriveGroup.of(group);
        Map<TopicPartition, HandledLetters> progress = new HashMap<>();
        ListConsumerGroupOffsetsResult request = clusterClient.admin().listConsumerGroupOffsets(
                Map.of(progressGroup, new ListConsumerGroupOffsetsSpec().topicPartitions(partitions)),
                new ListConsumerGroupOffsetsOptions().requireStable(isStable));
        for (Map.Entry<TopicPartition, OffsetAndMetadata> each : GroupOffsets.await(clusterClient, request)
                .entrySet())
            progress.put(each.getKey(), parse(progressGroup, each.getKey(), each.getValue()));
        return progress;
    }

    private static HandledLetters parse(String group, TopicPartition partition, OffsetAndMetadata committed)
            throws CommandException {
        try {
            return HandledLetters.of(committed);
        } catch (IllegalArgumentException e) {
            throw new CommandException("The offset of the group '" + group + "' in " + partition + " is "
                    + e.getMessage() + "; 'tidemark groups reset " + ShellWord.of(group)
                    + "' sets another one", e);
        }
    }
}
