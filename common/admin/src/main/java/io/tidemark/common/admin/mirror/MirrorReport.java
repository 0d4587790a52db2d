package io.tidemark.common.admin.mirror;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirroredTopicDescription;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A mirror's status, as the commands and the console show it. */
public record MirrorReport(String name, String state, boolean healthy, Optional<Long> lagRecords,
        Optional<Long> lagMs,
        OptionalLong synchronizedAgoMs, DefinitionLine definition, List<String> promotedTopics,
        List<String> deletedPromotedTopics,
        List<CopyLine> partitions,
        List<Discrepancy> findings, List<String> unanswered) {
    public record DefinitionLine(String from, String sourceClusterId, String topics, String excludeTopics,
            String groups, String excludeGroups,
            String followDeletes, boolean copyAccess, long throttle, int replicas) {
        public static DefinitionLine of(MirrorChanged mirror) {
            return new DefinitionLine(String.join(",", mirror.getBootstrapServersList()),
                    mirror.getSourceClusterId(), mirror.getTopics(),
                    mirror.getExcludedTopics(), mirror.getGroups(), mirror.getExcludedGroups(),
                    mirror.getFollowDeletes(),
                    mirror.getCopiesAccess(),
                    mirror.getMaxBytesPerSecond(), mirror.getReplicationFactor());
        }

        public String text() {
            return ConsoleText.sanitize(
                    "Copies from %s: topics '%s'%s, groups '%s'%s, deletes in '%s'%s%s".formatted(from,
                            topics,
                            except(excludeTopics), groups, except(excludeGroups),
                            followDeletes, copyAccess ? ", ACLs and quotas" : "",
                            throttle == 0 ? "" : "; at most " + DataSize.format(throttle) + "/s"));
        }

        private static String except(String pattern) {
            return pattern.isEmpty() ? "" : " except '" + pattern + "'";
        }
    }

    public record CopyLine(String topic, int partition, String state, Optional<Long> highWatermark,
            Optional<Long> lagRecords, Optional<Long> lagMs, String problem) {
        static CopyLine of(CopiedPartition copy) {
            return new CopyLine(copy.id().topic(), copy.id().partition(), copy.state(),
                    copy.progress().map(CopyProgress::getHighWatermark),
                    copy.lagRecords(), copy.lagMs(), copy.problem());
        }
    }

    public static MirrorReport of(MirrorView view) {
        List<CopiedPartition> copies = view.partitions();
        boolean hasAllTopics = view.hasAllTopics();
        boolean isCopying = hasAllTopics && copies.stream().allMatch(CopiedPartition::isCopying);
        boolean isHealthy = isCopying && !view.definition().getPaused()
                && copies.stream().allMatch(each -> each.problem().isEmpty())
                && view.findings().stream().noneMatch(Discrepancy::needsOperator);
        return new MirrorReport(view.name(), state(view.definition(), copies, isCopying),
                isHealthy || view.definition().getEnded(),
                OptionalNumbers.sum(copies.stream().map(CopiedPartition::lagRecords))
                        .filter(_ -> hasAllTopics && !copies.isEmpty()),
                OptionalNumbers.max(copies.stream().map(CopiedPartition::lagMs))
                        .filter(_ -> hasAllTopics && !copies.isEmpty()),
                view.synchronizedAgoMs(), DefinitionLine.of(view.definition()),
                view.promotedTopics().stream().map(MirroredTopicDescription::getName).toList(),
                view.movedTopics(),
                copies.stream().map(CopyLine::of).toList(), view.findings(), view.unanswered());
    }

    private static String state(MirrorChanged mirror, List<CopiedPartition> copies, boolean isCopying) {
        if (mirror.getEnded())
            return "promoted";
        if (mirror.getPaused())
            return "paused";
        if (copies.stream().anyMatch(CopiedPartition::isHalted))
            return "halted";
        return isCopying ? "copying" : "connecting";
    }
}
