package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceReport;
import io.tidemark.common.mirror.SourceTopic;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a mirror would copy. Sizes, the rate and the estimate are empty if they are unknown. */
public record SourceCheck(String sourceClusterId, List<CheckedTopic> topics, int groups, int acls, int quotas,
        Optional<Long> bytes,
        Optional<Long> bytesPerSecond, Optional<Long> estimatedSeconds, List<Discrepancy> findings) {
    public record CheckedTopic(String topic, int partitions, Optional<Long> bytes) {}

    /** @param throttle in bytes per second; 0 for none */
    static SourceCheck of(MirrorResponse response, long throttle) {
        SourceReport source = response.getSource();
        List<CheckedTopic> topics = source.getTopicsList().stream()
                .sorted(Comparator.comparing(SourceTopic::getName))
                .map(each -> new CheckedTopic(each.getName(), each.getHighWatermarksCount(),
                        Optional.of(each.getBytes()).filter(_ -> each.hasBytes())))
                .toList();
        Optional<Long> bytes = OptionalNumbers.sum(topics.stream().map(CheckedTopic::bytes));
        Optional<Long> rate = Stream.of(source.getBytesPerSecond(), throttle).filter(each -> each > 0)
                .min(Long::compare);
        return new SourceCheck(source.getClusterId(), topics, source.getGroupCount(), source.getAclCount(),
                source.getQuotaCount(), bytes, rate,
                bytes.flatMap(total -> rate.map(perSecond -> Math.ceilDiv(total, perSecond))),
                Discrepancy.all(response.getFindingsList().stream()));
    }

    public void requireSourceOf(MirrorChanged mirror) throws CommandException {
        if (!sourceClusterId.equals(mirror.getSourceClusterId()))
            throw new CommandException(
                    "From this cluster's nodes, --from leads to cluster %s, but the mirror's source is %s"
                            .formatted(sourceClusterId, mirror.getSourceClusterId()));
    }
}
