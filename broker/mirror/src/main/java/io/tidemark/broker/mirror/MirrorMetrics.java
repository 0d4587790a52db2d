package io.tidemark.broker.mirror;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.PartitionVector;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.SourceWaits;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirroredTopicDescription;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The metrics of the mirrored partitions that this broker leads. A lag is NaN while that of any partition is unknown. */
record MirrorMetrics(int brokerId, Supplier<ClusterImage> images, MirrorDescriptions descriptions,
        ToLongFunction<String> copiedBytes)
        implements
            MetricSource {
    private static final double MS_PER_SECOND = 1_000;

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        ClusterImage image = images.get();
        CompletableFuture<List<MirrorDescription>> described = new CompletableFuture<>();
        descriptions.describe(image, image.mirrors().all().stream().filter(each -> !each.getEnded()).toList(),
                _ -> true, described::complete);
        SourceWaits.await(described, "the shards of the mirrors").forEach(each -> add(page, each));
    }

    private void add(MetricPage page, MirrorDescription mirror) {
        String name = mirror.getDefinition().getName();
        page.counter("tidemark_mirror_copied_bytes_total", "Bytes of records fetched from the source.",
                "mirror")
                .add(copiedBytes.applyAsLong(name), name);
        page.gauge("tidemark_mirror_paused", "1 if an operator has paused the mirror.", "mirror")
                .add(mirror.getDefinition().getPaused() ? 1 : 0, name);
        page.gauge("tidemark_mirror_synchronization_age_seconds",
                "Time since this broker last copied its part of the source's metadata; NaN if it never has.",
                "mirror")
                .add(mirror.hasSynchronizedAgoMs() ? mirror.getSynchronizedAgoMs() / MS_PER_SECOND
                        : Double.NaN, name);
        page.gauge("tidemark_mirror_blocking_findings",
                "Topics, offsets or restrictions that are not copied.", "mirror")
                .add(mirror.getFindingsList().stream()
                        .filter(each -> each.getBlocking() && !each.getPending()).count(), name);
        addPartitions(page, mirror, name);
    }

    private void addPartitions(MetricPage page, MirrorDescription mirror, String name) {
        for (CopyState state : EnumSet.complementOf(EnumSet.of(CopyState.UNRECOGNIZED)))
            page.gauge("tidemark_mirror_partitions", "Read-only partitions that this broker leads.", "mirror",
                    "state")
                    .add(mirror.getPartitionsList().stream().filter(each -> each.getState() == state).count(),
                            name,
                            state.name().toLowerCase(Locale.ROOT));
        Map<String, List<CopyProgress>> byTopic = mirror.getPartitionsList().stream()
                .collect(Collectors.groupingBy(CopyProgress::getTopic));
        for (MirroredTopicDescription topic : mirror.getTopicsList()) {
            if (!topic.getState().getPromoted())
                addLag(page,
                        withUnreported(topic.getName(), byTopic.getOrDefault(topic.getName(), List.of())),
                        name,
                        topic.getName());
        }
    }

    /** Adds an unknown lag if a partition has no leader, or this broker has not begun to lead one. */
    private List<CopyProgress> withUnreported(String name, List<CopyProgress> reported) {
        TopicImage topic = images.get().topics().topic(name);
        int expected = 0;
        for (PartitionImage each : topic == null ? PartitionVector.EMPTY : topic.partitions())
            expected += each.leader() == brokerId || each.leader() == PartitionImage.NO_LEADER ? 1 : 0;
        return reported.size() < expected ? List.of(CopyProgress.getDefaultInstance()) : reported;
    }

    private static void addLag(MetricPage page, List<CopyProgress> partitions, String... labels) {
        if (partitions.isEmpty())
            return;
        double records = 0;
        double ms = 0;
        for (CopyProgress each : partitions) {
            records += each.hasLagRecords() ? (double) each.getLagRecords() : Double.NaN;
            ms = Math.max(ms, each.hasLagMs() ? (double) each.getLagMs() : Double.NaN);
        }
        page.gauge("tidemark_mirror_lag_records",
                "Records at the source that are not replicated here; NaN if unknown.",
                "mirror", "topic").add(records, labels);
        page.gauge("tidemark_mirror_lag_seconds",
                "Time since the slowest partition was up to date; NaN if unknown.",
                "mirror", "topic").add(ms / MS_PER_SECOND, labels);
    }
}
