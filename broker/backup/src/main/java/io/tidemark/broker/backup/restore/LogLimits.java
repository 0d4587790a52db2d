package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.SavedLog;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** Where the logs of a restore end. Immutable. */
record LogLimits(Map<PartitionId, LogLimit> byPartition) {
    static LogLimits of(List<LogLimit> limits) {
        return new LogLimits(limits.stream().collect(Collectors.toUnmodifiableMap(
                each -> new PartitionId(Uuid.fromString(each.getTopicId()), each.getPartition()),
                each -> each)));
    }

    /** Returns a log's limit, which is its saved end if it has no other. */
    LogLimit limitOf(SavedLog log) {
        return byPartition.getOrDefault(PartitionId.of(log),
                LogLimit.newBuilder().setEndOffset(log.getEndOffset()).build());
    }
}
