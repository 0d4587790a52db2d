package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.TestPrincipals.GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.TOPIC;

import io.tidemark.testing.conformance.access.AccessRequest.Sender;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** The requests about the state of share partitions, which brokers send. */
final class ShareStateAccess {
    private ShareStateAccess() {}

    static List<AccessRequest> all() {
        return List.of(
                AccessRequest.of(ApiKeys.FIND_COORDINATOR, 6, "of a share partition",
                        new FindCoordinatorRequestData().setKeyType(CoordinatorType.SHARE.id())
                                .setCoordinatorKeys(List.of(GROUP + ":" + new Uuid(1, 1) + ":0"))),
                AccessRequest.by(ApiKeys.INITIALIZE_SHARE_GROUP_STATE, 0, "of a group",
                        ShareStateAccess::initialize),
                AccessRequest.by(ApiKeys.READ_SHARE_GROUP_STATE, 0, "of a group", ShareStateAccess::read),
                AccessRequest.by(ApiKeys.WRITE_SHARE_GROUP_STATE, 1, "of a group", ShareStateAccess::write),
                AccessRequest.by(ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY, 1, "of a group",
                        ShareStateAccess::summarize),
                AccessRequest.by(ApiKeys.DELETE_SHARE_GROUP_STATE, 0, "of a group",
                        ShareStateAccess::delete));
    }

    private static InitializeShareGroupStateRequestData initialize(Sender sender) {
        return new InitializeShareGroupStateRequestData().setGroupId(GROUP)
                .setTopics(List.of(new InitializeStateData().setTopicId(sender.topicId(TOPIC)).setPartitions(
                        List.of(new InitializeShareGroupStateRequestData.PartitionData()))));
    }

    private static ReadShareGroupStateRequestData read(Sender sender) {
        return new ReadShareGroupStateRequestData().setGroupId(GROUP)
                .setTopics(List.of(new ReadStateData().setTopicId(sender.topicId(TOPIC))
                        .setPartitions(List.of(new ReadShareGroupStateRequestData.PartitionData()))));
    }

    private static WriteShareGroupStateRequestData write(Sender sender) {
        return new WriteShareGroupStateRequestData().setGroupId(GROUP)
                .setTopics(List.of(new WriteStateData().setTopicId(sender.topicId(TOPIC))
                        .setPartitions(List.of(new WriteShareGroupStateRequestData.PartitionData()))));
    }

    private static ReadShareGroupStateSummaryRequestData summarize(Sender sender) {
        return new ReadShareGroupStateSummaryRequestData().setGroupId(GROUP)
                .setTopics(List.of(new ReadStateSummaryData().setTopicId(sender.topicId(TOPIC)).setPartitions(
                        List.of(new ReadShareGroupStateSummaryRequestData.PartitionData()))));
    }

    private static DeleteShareGroupStateRequestData delete(Sender sender) {
        return new DeleteShareGroupStateRequestData().setGroupId(GROUP)
                .setTopics(List.of(new DeleteStateData().setTopicId(sender.topicId(TOPIC))
                        .setPartitions(List.of(new DeleteShareGroupStateRequestData.PartitionData()))));
    }
}
