package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.TestPrincipals.GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.MISSING_GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.NEW_TOPIC;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.TOPIC;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests of applications of Kafka Streams. The first that joins makes {@code GROUP} a streams group. */
final class StreamsGroupAccess {
    private static final int LEAVING = -1;
    private static final int REBALANCE_TIMEOUT_MS = 10_000;

    private StreamsGroupAccess() {}

    static List<AccessRequest> all() {
        return List.of(
                heartbeat(GROUP, "leaving", LEAVING), heartbeat(OTHER_GROUP, "leaving", LEAVING),
                heartbeat(GROUP, "as a member", 1),
                AccessRequest.by(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, "joining", StreamsGroupAccess::join),
                AccessRequest.of(ApiKeys.STREAMS_GROUP_DESCRIBE, 1, "with operations",
                        new StreamsGroupDescribeRequestData()
                                .setGroupIds(List.of(GROUP, MISSING_GROUP, OTHER_GROUP))
                                .setIncludeAuthorizedOperations(true)),
                describeTopology(MISSING_GROUP), describeTopology(OTHER_GROUP));
    }

    /** A heartbeat of a member that the group does not have. */
    private static AccessRequest heartbeat(String group, String what, int epoch) {
        return AccessRequest.of(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, group + ", " + what,
                new StreamsGroupHeartbeatRequestData().setGroupId(group).setMemberId("nobody-knows-me")
                        .setMemberEpoch(epoch));
    }

    private static StreamsGroupHeartbeatRequestData join(AccessRequest.Sender sender) {
        Subtopology counting = new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(TOPIC))
                .setStateChangelogTopics(List.of(new TopicInfo().setName(NEW_TOPIC + "changelog")));
        return new StreamsGroupHeartbeatRequestData().setGroupId(GROUP)
                .setMemberId(sender.principal()).setMemberEpoch(0).setProcessId(sender.principal())
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS)
                .setTopology(new Topology().setSubtopologies(List.of(counting)))
                .setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
    }

    private static AccessRequest describeTopology(String group) {
        return AccessRequest.of(ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, group,
                new StreamsGroupTopologyDescriptionUpdateRequestData().setGroupId(group)
                        .setMemberId("nobody-knows-me"));
    }
}
