package io.tidemark.broker.group.api;

import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.coordinator.CoordinatorTopic;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.group.lag.GroupLag;
import io.tidemark.broker.group.lag.GroupsStatus;
import io.tidemark.broker.group.lag.RemotePartitions;
import io.tidemark.broker.group.offset.AddedPartitions;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import java.util.List;
import org.apache.kafka.common.internals.Topic;

/** The members and offsets of the groups that this broker coordinates. */
public final class GroupService implements BrokerService {
    private final BrokerContext context;
    private final ShareStateStore shareStates;
    private final TransactionVerification verifier;
    private final GroupCoordinators groups;

    /** The connections for the lag of groups; a response may have a large batch. */
    private final Peers leaders;
    private final GroupLag lag;
    private final GroupsStatus status;

    /** The epoch of this process's first registration; -1 before it. */
    private long firstEpoch = -1;

    /**
     * Creates coordinators that start when this broker begins to lead their partitions.
     *
     * @param shareStates stores what share groups have read
     * @param verifier of offsets that are committed in a transaction
     */
    public GroupService(BrokerContext context, ShareStateStore shareStates,
            TransactionVerification verifier) {
        this.context = context;
        this.shareStates = shareStates;
        this.verifier = verifier;
        context.topics().defineInternal(Topic.GROUP_METADATA_TOPIC_NAME, context.config(),
                new CoordinatorTopic(context.config(), GroupKeys.OFFSETS_TOPIC_SEGMENT_BYTES).configs());
        groups = new GroupCoordinators(context.config(), context.replicas(), context.images(),
                context.clock(),
                context.io(), context.randomness(), shareStates, GroupBudgets.of(context.budgets()));
        leaders = context.peers().get();
        lag = new GroupLag(groups, context.images(), context.replicas(), context.readings(),
                new RemotePartitions(context.metadataShard(), leaders, context.images(), context.clock()),
                shareStates, context.clock());
        status = new GroupsStatus(groups, context);
    }

    public GroupCoordinators coordinators() {
        return groups;
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        MetadataCache images = context.images();
        Authorization access = context.authorization();
        return List.of(new JoinGroupApi(groups), new SyncGroupApi(groups), new HeartbeatApi(groups),
                new LeaveGroupApi(groups), new DescribeGroupsApi(groups), new ListGroupsApi(groups),
                new DeleteGroupsApi(groups),
                new OffsetCommitApi(groups, images,
                        access.auditLog().map(log -> new OffsetResetAudit(log, context.clock()))),
                new TxnOffsetCommitApi(groups, images, verifier), new OffsetFetchApi(groups, images),
                new OffsetDeleteApi(groups, images),
                new ConsumerGroupHeartbeatApi(groups, images, access.visibleTopics()),
                new ConsumerGroupDescribeApi(groups),
                new StreamsGroupHeartbeatApi(groups, images,
                        new ApplicationTopics(context.topics(), access.creatableTopics(), context.clock())),
                new StreamsGroupDescribeApi(groups), new StreamsGroupTopologyDescriptionUpdateApi(),
                new IfShareGroupsEnabled<>(new ShareGroupHeartbeatApi(groups), images),
                new IfShareGroupsEnabled<>(new ShareGroupDescribeApi(groups), images),
                new IfShareGroupsEnabled<>(new DescribeShareGroupOffsetsApi(groups, images, shareStates,
                        new EndOffsets(context.metadataShard(), leaders, images)), images),
                new IfShareGroupsEnabled<>(new AlterShareGroupOffsetsApi(groups), images),
                new IfShareGroupsEnabled<>(new DeleteShareGroupOffsetsApi(groups), images));
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(status.operation());
    }

    @Override
    public void begin() {
        if (GroupSettings.of(context.config()).offsetsRetentionMs() == GroupSettings.NO_EXPIRY)
            new PeriodicEviction(context, groups,
                    new EndOffsets(context.metadataShard(), leaders, context.images()))
                    .begin();
    }

    @Override
    public void onRegistered(long epoch) {
        if (firstEpoch < 0)
            firstEpoch = epoch;
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        groups.onDelta(delta);
        if (isCurrent(delta) && context.config().get(GroupKeys.OFFSETS_NEW_PARTITIONS_ENABLE))
            groups.onPartitionsAdded(AddedPartitions.in(delta, context.clock().wallMs()));
    }

    /** Returns false for a change from before this process, which it only catches up with, and which may be days old. */
    private boolean isCurrent(ClusterDelta delta) {
        BrokerImage self = delta.before().brokers().broker(context.images().brokerId());
        return firstEpoch >= 0 && self != null && self.epoch() >= firstEpoch;
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(lag);
    }
}
