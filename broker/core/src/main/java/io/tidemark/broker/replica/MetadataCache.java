package io.tidemark.broker.replica;

import io.tidemark.broker.replica.ControllerContact.FollowerSign;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.request.ConsumerLocation;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/**
 * The newest metadata image of this broker, with the topic configurations derived from it. Written by the shard that
 * replays the metadata, before it schedules tasks about the change; read by any thread.
 */
public final class MetadataCache implements Supplier<ClusterImage>, ClusterMetadata {
    private final NodeConfig node;
    private final @Nullable ControllerContact contact;
    private final Set<TopicIdPartition> staleLeaders = ConcurrentHashMap.newKeySet();
    private volatile ClusterImage image = ClusterImage.EMPTY;
    private volatile TopicSettings settings;
    private volatile long stuckMs;
    private volatile boolean isReplacedWhileStuck;

    /** @param contact tracks the responses of the controllers, or null */
    public MetadataCache(NodeConfig node, @Nullable ControllerContact contact) {
        this.node = node;
        this.contact = contact;
        settings = new TopicSettings(node, ClusterImage.EMPTY);
    }

    @SuppressWarnings("ReferenceEquality")
    public void set(ClusterImage newest) {
        boolean sameConfigs = newest.configs() == image.configs();
        image = newest;
        if (!sameConfigs)
            settings = new TopicSettings(node, newest);
    }

    @Override
    public ClusterImage get() {
        return image;
    }

    /** The topic configurations of this image, or for a moment those of the previous one. */
    public TopicSettings settings() {
        return settings;
    }

    /** The id of this broker. */
    public int brokerId() {
        return node.nodeId();
    }

    @Override
    public long ownBrokerEpoch() {
        BrokerImage self = image.brokers().broker(node.nodeId());
        return self == null ? -1 : self.epoch();
    }

    private boolean hasReached(ContactState state) {
        return contact != null && contact.state().isAtLeast(state);
    }

    @Override
    public boolean isSessionExpired() {
        return hasReached(ContactState.EXPIRED);
    }

    @Override
    public int allowanceMs() {
        return contact == null ? 0 : contact.allowanceMs();
    }

    @Override
    public boolean holdsLease(TopicIdPartition partition) {
        return holdsLease(partition.topic());
    }

    private boolean holdsLease(String topic) {
        long offset = image.endOffset();
        return contact == null || contact.holdsLease(offset, 0)
                || contact.holdsLease(offset, failoverDelayMs(topic));
    }

    @Override
    public long leaseMs() {
        return contact == null ? Integer.MAX_VALUE : contact.terms().leaseMs();
    }

    @Override
    public long replacedAfterMs(TopicIdPartition partition) {
        return contact == null ? Integer.MAX_VALUE
                : ContactState.replacedAfterMs(contact.terms(), contact.allowanceMs())
                        + failoverDelayMs(partition.topic());
    }

    private int failoverDelayMs(String topic) {
        return failoverDelays().ofTopic(topic);
    }

    /** Returns the delays as the active controller applies them, as far as it has told this broker. */
    public FailoverDelays failoverDelays() {
        return new FailoverDelays(image, contact == null ? 0 : contact.terms().failoverDelayMs());
    }

    /** Called for a request that waits while {@link #isFindingOut}. The first one after an expiry begins that time. */
    public void beginToFindOut() {
        if (contact != null)
            contact.beginToFindOut();
    }

    /** Returns whether this image may have lost its leaders, and the controllers may be just about to say so. */
    public boolean isFindingOut() {
        return contact != null && contact.isFindingOut() && !hasStaleLeaders();
    }

    @Override
    public boolean mayLackElections() {
        return hasReached(ContactState.EXPLAINED);
    }

    /** As {@link #mayLackElections}, unless the controllers are only distant. */
    public boolean mayBeCutOff() {
        return hasReached(ContactState.IN_DOUBT);
    }

    /** Records that a follower's fetch has arrived, which may wait for {@code maxWaitMs}. */
    public void onFollowerFetch(int brokerId, int maxWaitMs) {
        if (contact != null && image.brokers().broker(brokerId) != null)
            contact.onFollowerFetch(brokerId, maxWaitMs);
    }

    @Override
    public boolean isFollowedBy(int brokerId) {
        return signOf(brokerId) != FollowerSign.LOST;
    }

    private FollowerSign signOf(int brokerId) {
        return contact == null ? FollowerSign.OPEN
                : contact.signOf(brokerId, node.get(ReplicationKeys.REPLICA_FETCH_WAIT_MAX_MS));
    }

    /**
     * Returns whether this broker's session has expired, and another one may lead the partition by now. A successor
     * would not fetch from a fenced broker, so if all candidates still do, it is the controllers that are down.
     */
    public boolean mayHaveSuccessor(PartitionImage partition) {
        if (!isSessionExpired())
            return false;
        return !hasReached(ContactState.LONG_SILENT)
                || !IntStream.concat(partition.isr().stream(), partition.eligibleLeaderReplicas().stream())
                        .allMatch(id -> id == node.nodeId() || signOf(id) == FollowerSign.FOLLOWING)
                // Without any follower, nothing shows that this broker is not isolated.
                || (partition.isr().size() < 2 && partition.replicas().size() > 1);
    }

    /**
     * Returns whether this broker leads the partition, and has lost both the controllers and a member of the ISR. Fetches
     * of any partition count, since a fetch session does not repeat an idle one.
     */
    public boolean isIsolatedLeader(@Nullable PartitionImage partition) {
        if (partition == null || partition.leader() != node.nodeId() || !isSessionExpired())
            return false;
        return partition.isr().stream().anyMatch(each -> each != node.nodeId() && !isFollowedBy(each));
    }

    private boolean isIsolatedLeaderOf(TopicIdPartition partition) {
        return isIsolatedLeader(image.topics().partition(partition.topicId(), partition.partition()));
    }

    @Override
    public boolean redirectIfIsolated(TopicIdPartition partition) {
        if (contact == null || !isSessionExpired() || !isIsolatedLeaderOf(partition)
                || contact.silentMs() <= replacedAfterMs(partition))
            return false;
        contact.redirected().add(partition);
        return true;
    }

    private Set<TopicIdPartition> redirected() {
        return contact == null ? Set.of() : contact.redirected();
    }

    /** Records for how long a shard has been stuck, and so has not applied this metadata; 0 if none is. */
    public void reportStuckShard(long ms) {
        stuckMs = ms;
    }

    public long stuckMs() {
        return stuckMs;
    }

    /** Records whether other brokers have taken over from this one, and its shards have yet to learn of that. */
    public void setReplacedWhileStuck(boolean isReplaced) {
        isReplacedWhileStuck = isReplaced;
    }

    public boolean isReplacedWhileStuck() {
        return isReplacedWhileStuck;
    }

    /**
     * Returns whether a request for the partition must be refused without asking its shard, which may be stuck. The client
     * would otherwise wait for its timeout, although another broker leads.
     */
    public boolean isHandedOver(TopicIdPartition partition) {
        if (!isReplacedWhileStuck)
            return false;
        PartitionImage known = image.topics().partition(partition.topicId(), partition.partition());
        return known == null || known.leader() != node.nodeId();
    }

    /** Returns for how many milliseconds the controllers have not answered; 0 if they are only distant, -1 if they never did. */
    public long controllerSilentMs() {
        return contact == null ? -1 : contact.unexplainedSilenceMs();
    }

    @Override
    public boolean haveControllersAnsweredSince(long sinceMs) {
        return contact == null || contact.confirmedMs() >= sinceMs;
    }

    @Override
    public void reportStaleLeader(TopicIdPartition partition, boolean isDoubted) {
        if (isDoubted)
            staleLeaders.add(partition);
        else
            staleLeaders.remove(partition);
    }

    /**
     * Returns whether any leader on this broker assumes that it has been replaced, so that this image is probably
     * stale.
     */
    public boolean hasStaleLeaders() {
        return !staleLeaders.isEmpty() || redirected().stream().anyMatch(this::isIsolatedLeaderOf);
    }

    /**
     * Returns whether this broker leads the partition according to this image but assumes that it has been replaced.
     */
    public boolean isLeaderStale(TopicImage topic, int partition) {
        if (staleLeaders.isEmpty() && redirected().isEmpty())
            return false;
        TopicIdPartition id = new TopicIdPartition(topic.id(), partition, topic.name());
        return staleLeaders.contains(id) || (redirected().contains(id) && isIsolatedLeaderOf(id));
    }

    /**
     * Returns whether a partition's clients are better off with another broker. Once any leader here is stale, that holds
     * for all that have no lease, also for those without a waiting writer.
     */
    public boolean isProbablyReplaced(TopicImage topic, int partition) {
        if (staleLeaders.isEmpty() && redirected().isEmpty())
            return false;
        return isLeaderStale(topic, partition) || (topic.partitions().get(partition).leader() == node.nodeId()
                && hasStaleLeaders() && !holdsLease(topic.name()));
    }

    @Override
    public boolean mayJoinIsr(int brokerId, long brokerEpoch) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && broker.canLead() && broker.epoch() == brokerEpoch;
    }

    @Override
    public boolean isAlive(int brokerId) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && !broker.isFenced();
    }

    @Override
    public boolean isAdding(TopicIdPartition partition, int brokerId) {
        PartitionImage known = image.topics().partition(partition.topicId(), partition.partition());
        return known != null && known.addingReplicas().contains(brokerId);
    }

    @Override
    public boolean isEligible(TopicIdPartition partition, int brokerId) {
        PartitionImage known = image.topics().partition(partition.topicId(), partition.partition());
        return known != null
                && (known.isr().contains(brokerId) || known.eligibleLeaderReplicas().contains(brokerId));
    }

    @Override
    public boolean isEligibleIn(TopicIdPartition partition, int partitionEpoch, int brokerId) {
        PartitionImage known = image.topics().partition(partition.topicId(), partition.partition());
        return known != null && known.partitionEpoch() == partitionEpoch
                && known.eligibleLeaderReplicas().contains(brokerId);
    }

    @Override
    public boolean isNear(int brokerId, ConsumerLocation location) {
        BrokerImage broker = image.brokers().broker(brokerId);
        return broker != null && !broker.isFenced()
                && broker.rack().filter(location.rack()::equals).isPresent()
                && broker.listener(location.listener()).isPresent();
    }

    @Override
    public boolean isLedByAnother(TopicIdPartition partition, int leaderEpoch) {
        PartitionImage known = image.topics().partition(partition.topicId(), partition.partition());
        return known != null && known.leaderEpoch() > leaderEpoch && known.leader() != node.nodeId();
    }
}
