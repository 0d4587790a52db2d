package io.tidemark.broker.mirror;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirroredTopicDescription;
import io.tidemark.common.task.Countdown;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes mirrors as this broker sees them. Safe on any thread; takes time proportional to their partitions.
 *
 * @param progress reads the partitions of a mirror that this broker leads
 * @param synchronization returns the age and the findings of a mirror's last synchronization
 */
record MirrorDescriptions(BiConsumer<String, Consumer<List<CopyProgress>>> progress,
        Function<String, MirrorDescription> synchronization) {
    /** Returns descriptions with the age and the findings of this synchronization. */
    MirrorDescriptions after(MirrorDescription round) {
        return new MirrorDescriptions(progress, _ -> round);
    }

    /**
     * Describes mirrors of an image.
     *
     * @param isWanted selects topics by name; called before this method returns, and before any shard is asked
     * @param done called once, on any thread
     */
    void describe(ClusterImage image, Collection<MirrorChanged> mirrors, Predicate<String> isWanted,
            Consumer<List<MirrorDescription>> done) {
        List<MirrorDescription.Builder> all = mirrors.stream().map(each -> stored(image, each, isWanted))
                .toList();
        Countdown pending = new Countdown(all.size() + 1,
                () -> done.accept(all.stream().map(MirrorDescription.Builder::build).toList()));
        for (MirrorDescription.Builder each : all) {
            each.mergeFrom(synchronization.apply(each.getDefinition().getName()));
            Set<String> copied = each.getTopicsList().stream()
                    .filter(topic -> !topic.getState().getPromoted())
                    .map(MirroredTopicDescription::getName).collect(Collectors.toSet());
            progress.accept(each.getDefinition().getName(), partitions -> {
                partitions.stream().filter(partition -> copied.contains(partition.getTopic()))
                        .forEach(each::addPartitions);
                pending.countDown();
            });
        }
        pending.countDown();
    }

    private static MirrorDescription.Builder stored(ClusterImage image, MirrorChanged mirror,
            Predicate<String> isWanted) {
        MirrorDescription.Builder description = MirrorDescription.newBuilder()
                .setDefinition(MirrorsImage.withoutSecrets(mirror))
                .addAllMovedTopics(
                        image.mirrors().movedTopics(mirror.getName()).stream().filter(isWanted).toList());
        for (MirroredTopicChanged state : image.mirrors().topicsOf(mirror.getName())) {
            TopicImage topic = image.topics().topic(UuidValues.toUuid(state.getTopicId()));
            if (topic != null && isWanted.test(topic.name()))
                description.addTopics(MirroredTopicDescription.newBuilder().setName(topic.name())
                        .setPartitionCount(topic.partitions().size()).setState(state));
        }
        return description;
    }
}
