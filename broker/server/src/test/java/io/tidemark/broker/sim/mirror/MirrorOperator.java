package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyAdjustments;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorPromotion;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.mirror.SourceTopicDefinition;
import io.tidemark.replication.log.PartitionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.Errors;

/** Creates a mirror, polls its status, and changes it as {@code tidemark mirror} does. */
final class MirrorOperator {
    static final String MIRROR = "m";

    private static final int POLL_MS = 150;

    final MirrorSite source;
    final MirrorSite copy;
    final List<CopyInvariants> invariants = new ArrayList<>();

    private final MirrorWorld world;
    private final Map<Integer, CopyProgress> status = new TreeMap<>();

    MirrorOperator(MirrorWorld world, MirrorSite source, MirrorSite copy) {
        this.world = world;
        this.source = source;
        this.copy = copy;
    }

    void create() {
        require(MirrorChange.newBuilder().setCreate(creation()));
        SourceTopicDefinition.Builder topic = SourceTopicDefinition.newBuilder().setName(MirrorSite.TOPIC)
                .setId(UuidValues.of(source.topicId())).setPartitionCount(world.seed.partitions());
        require(MirrorChange.newBuilder().setApply(SourceMetadata.newBuilder().addTopics(topic)));
        copy.configure(false);
        begin();
    }

    void reverse(int leastEra) {
        require(MirrorChange.newBuilder()
                .setCreate(creation().addReversedTopics(MirroredTopicChanged.newBuilder().setEra(leastEra)
                        .setTopicId(UuidValues.of(copy.topicId()))
                        .setSourceTopicId(UuidValues.of(source.topicId())))));
        world.count(Situation.REVERSAL);
        begin();
    }

    private MirrorCreation.Builder creation() {
        return MirrorCreation.newBuilder()
                .setDefinition(MirrorChanged.newBuilder().setSourceClusterId(source.name)
                        .addBootstrapServers(source.host(0) + ":" + SimulatedLink.PORT)
                        .addBootstrapServers(source.host(1) + ":" + SimulatedLink.PORT)
                        .setTopics(MirrorSite.TOPIC)
                        .setFollowDeletes(world.seed.followsDeletes() ? MirrorSite.TOPIC : "")
                        .setMaxBytesPerSecond(world.seed.maxBytesPerSecond())
                        .setReplicationFactor(MirrorSeed.BROKERS));
    }

    private void begin() {
        copy.trackTopic();
        for (int partition = 0; partition < world.seed.partitions(); partition++)
            invariants.add(new CopyInvariants(world, copy, partition));
        copy.begin(copy.cluster);
        poll();
    }

    private void poll() {
        long askedMs = world.nowMs();
        copy.progress(each -> {
            invariants.get(each.getPartition()).reported(each, askedMs);
            status.put(each.getPartition(), each);
        });
        if (copy.isReadOnly())
            world.clients.schedule(POLL_MS, this::poll);
    }

    void setPaused(boolean isPaused) {
        require(MirrorChange.newBuilder().setAlter(MirrorAlteration.newBuilder()
                .addFields(MirrorChanged.PAUSED_FIELD_NUMBER)
                .setDefinition(MirrorChanged.newBuilder().setPaused(isPaused))));
        if (isPaused)
            world.count(Situation.PAUSE);
    }

    /** Ends a pause, and accepts the bounds of the last status, which may be outdated. */
    void resume() {
        setPaused(false);
        status.values().stream().filter(CopyProgress::hasResumption).forEach(this::accept);
    }

    private void accept(CopyProgress halted) {
        MirrorResponse response = copy.decide(MirrorChange.newBuilder().setAdjust(CopyAdjustments.newBuilder()
                .addPartitions(CopyAdjustment.newBuilder().setTopicId(UuidValues.of(copy.topicId()))
                        .setPartition(halted.getPartition()).setLeaderEpoch(halted.getLeaderEpoch())
                        .setBounds(halted.getResumption())))
                .build());
        if (!isDone(response))
            return;
        invariants.get(halted.getPartition()).accepted(halted.getResumption());
        world.count(halted.getState() == CopyState.DIVERGED ? Situation.RESUMED_DIVERGED
                : Situation.RESUMED_OVERTAKEN);
    }

    /** Returns whether the topic is writable now; the controller refuses that during a truncation. */
    boolean promote() {
        return isDone(copy.decide(MirrorChange.newBuilder().setPromote(MirrorPromotion.newBuilder()
                .addTopicIds(UuidValues.of(copy.topicId())).setEnds(true)).build()));
    }

    /** Returns whether each partition has caught up, or has halted for good with a cause. */
    boolean isSettled() {
        return status.size() == invariants.size() && status.values().stream().allMatch(this::isSettled);
    }

    private boolean isSettled(CopyProgress progress) {
        int partition = progress.getPartition();
        PartitionLog log = source.leaderLog(partition);
        return log != null && progress.getLeaderEpoch() == copy.metadata(partition).leaderEpoch()
                && invariants.get(partition).isSettled(progress, log);
    }

    /** Compares both sides of a settled mirror, and returns whether no partition has halted or differs. */
    boolean compare() {
        invariants.forEach(CopyInvariants::checkReplicas);
        boolean isPromotable = true;
        for (CopyProgress each : status.values()) {
            world.count(Situation.valueOf("ENDED_" + each.getState()));
            isPromotable &= each.getState() == CopyState.COPYING && invariants.get(each.getPartition())
                    .hasValuesOf(Objects.requireNonNull(source.leaderLog(each.getPartition())), each);
        }
        return isPromotable;
    }

    private void require(MirrorChange.Builder change) {
        MirrorResponse response = copy.decide(change.build());
        if (!isDone(response))
            throw new AssertionError(change + " was refused: " + response);
    }

    private static boolean isDone(MirrorResponse response) {
        return response.getErrorCode() == Errors.NONE.code() && response.getFindingsCount() == 0;
    }

    @Override
    public String toString() {
        return status.values().toString().replace('\n', ' ') + "\nsource: " + source.cluster.state()
                + "\ncopy: " + copy.cluster.state();
    }
}
