package io.tidemark.broker.group.api;

import io.netty.util.AttributeKey;
import io.tidemark.broker.access.AuditLog;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.committed.OffsetTable;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;

/**
 * Records the commits that no member of a group makes. A reset of offsets is such a commit, but so is each commit of a
 * consumer that assigns its partitions itself, and the protocol does not tell them apart. So each is recorded with its
 * offsets, except one that only continues the forward commits of its connection: that counts as a write to the group.
 * Safe on any thread.
 */
public record OffsetResetAudit(AuditLog log, Clock clock) {
    /** A commit continues the last one of its connection if it follows within this time. */
    static final long CONTINUATION_MS = 60_000;
    private static final AttributeKey<LastCommit> LAST = AttributeKey.valueOf(LastCommit.class.getName());

    private record LastCommit(String group, long atMs) {}

    static boolean isOutsideOfGroup(OffsetCommitRequestData commit) {
        return commit.generationIdOrMemberEpoch() < 0;
    }

    /**
     * Records a commit that the coordinator has answered.
     *
     * @param commit with the names of its topics
     * @param before the group's offsets before it
     */
    void record(ClientConnection connection, OffsetCommitRequestData commit, OffsetTable before,
            OffsetCommitResponseData response) {
        AuditActor actor = AuditActor.of(connection.principal(), connection.remoteAddress());
        String action = ApiKeys.OFFSET_COMMIT.name;
        Map<String, List<ApiError>> errors = response.topics().stream()
                .collect(Collectors.groupingBy(each -> each.name(), Collectors.flatMapping(
                        topic -> topic.partitions().stream()
                                .map(each -> new ApiError(each.errorCode(), null)),
                        Collectors.toList())));
        boolean isStored = errors.values().stream().flatMap(List::stream).anyMatch(ApiError::isSuccess);
        if (isStored && continues(connection, commit.groupId()) && movesOnlyForward(commit, before))
            log.recordInTrail(
                    AuditEntry.of(Kind.WRITE, actor, action, AuditResource.group(commit.groupId())));
        else
            commit.topics().forEach(topic -> log.record(actor, action,
                    draft(commit.groupId(), topic, before)
                            .withErrors(errors.getOrDefault(topic.name(), List.of()))));
    }

    private boolean continues(ClientConnection connection, String group) {
        long nowMs = clock.monotonicMs();
        LastCommit last = connection.attribute(LAST).getAndSet(new LastCommit(group, nowMs));
        return last != null && last.group().equals(group) && nowMs - last.atMs() <= CONTINUATION_MS;
    }

    private static boolean movesOnlyForward(OffsetCommitRequestData commit, OffsetTable before) {
        return commit.topics().stream().allMatch(topic -> topic.partitions().stream().allMatch(each -> {
            CommittedOffset stored = before.get(new TopicPartition(topic.name(), each.partitionIndex()));
            return stored != null && stored.offset() <= each.committedOffset();
        }));
    }

    private static AuditDraft draft(String group, OffsetCommitRequestTopic topic, OffsetTable before) {
        Map<String, String> replaced = new HashMap<>();
        for (OffsetCommitRequestPartition each : topic.partitions()) {
            CommittedOffset stored = before.get(new TopicPartition(topic.name(), each.partitionIndex()));
            if (stored != null)
                replaced.put(AuditDraft.key(each.partitionIndex(), "offset"), Long.toString(stored.offset()));
        }
        return AuditDraft
                .ofGroup(group, topic.name(), topic.name() + " " + AuditRule.list(topic.partitions(),
                        each -> each.partitionIndex() + " to offset " + each.committedOffset()))
                .withValues(replaced, Map.of()).setting("offset", topic.partitions(),
                        OffsetCommitRequestPartition::partitionIndex,
                        OffsetCommitRequestPartition::committedOffset);
    }
}
