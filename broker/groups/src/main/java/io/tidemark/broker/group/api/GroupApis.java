package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.TopicVisibility;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.replica.MetadataCache;
import java.util.List;

/** Creates the handlers of the keys about groups and their committed offsets. */
public final class GroupApis {
    private GroupApis() {}

    /** Returns one handler for each key. */
    public static List<ApiHandler<?, ?>> all(GroupCoordinators groups, MetadataCache images,
            TopicVisibility visibility, InternalTopicCreation topics) {
        return List.of(new JoinGroupApi(groups), new SyncGroupApi(groups), new HeartbeatApi(groups),
                new LeaveGroupApi(groups), new DescribeGroupsApi(groups), new ListGroupsApi(groups),
                new DeleteGroupsApi(groups), new OffsetCommitApi(groups, images),
                new OffsetFetchApi(groups, images), new OffsetDeleteApi(groups, images),
                new ConsumerGroupHeartbeatApi(groups, images, visibility),
                new ConsumerGroupDescribeApi(groups), new StreamsGroupHeartbeatApi(groups, images, topics),
                new StreamsGroupDescribeApi(groups), new StreamsGroupTopologyDescriptionUpdateApi());
    }
}
