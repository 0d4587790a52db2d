package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.sim.ClusterBroker;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** Injects the usual faults into both clusters, others into their link, and losses of records into the source. */
final class MirrorFaults {
    private static final int KINDS = 20;

    /** Longer than a broker's session. */
    private static final int FENCE_MS = 900;

    /** A fetch by name cannot detect a new topic that reaches the copy's end sooner. */
    private static final int UNCHECKED_MS = 2_000;

    private final MirrorWorld world;
    private final SeededRandomness random;
    private boolean swallowsNext;

    MirrorFaults(MirrorWorld world) {
        this.world = world;
        random = world.random.fork("faults");
    }

    void next(MirrorOperator mirror) {
        switch (random.nextInt(KINDS)) {
            case 0, 1, 2 -> mirror.source.cluster.injectFault();
            case 3, 4, 5, 6, 7 -> mirror.copy.cluster.injectFault();
            case 8, 9 -> disturbLink(anyHost(mirror.source), anyHost(mirror.copy));
            case 10 -> world.link.healAll();
            case 11 -> deleteRecords(mirror.source);
            case 12, 13 -> electUncleanly(mirror.source);
            case 14 -> fallBehind(mirror);
            case 15 -> mirror.setPaused(random.oneIn(2));
            case 16 -> stallLeader(mirror.copy);
            default -> mirror.resume();
        }
    }

    /** Returns whether a request gets no response, on a connection that stays open. */
    boolean swallowsRequest() {
        boolean swallows = swallowsNext;
        swallowsNext = false;
        if (swallows)
            world.count(Situation.HUNG_CONNECTION);
        return swallows;
    }

    private SimulatedHost anyHost(MirrorSite site) {
        return site.host(random.nextInt(MirrorSeed.BROKERS));
    }

    private void disturbLink(SimulatedHost source, SimulatedHost copy) {
        world.count(Situation.BROKEN_LINK);
        switch (random.nextInt(6)) {
            case 0 -> world.link.cut(source, copy);
            case 1 -> world.link.cut(copy, source);
            case 2 -> world.link.isolate(Set.of(source));
            case 3 -> world.link.setLatency(source, copy, LinkLatency.SLOW);
            case 4 -> swallowsNext = random.oneIn(4);
            default -> world.link.breakConnections(_ -> random.oneIn(2));
        }
    }

    /** Deletes all committed records, or nearly all, or any part; the new start may be inside a batch. */
    void deleteRecords(MirrorSite source) {
        if (!world.seed.hasDeletions() || world.isReversed())
            return;
        int partition = random.nextInt(world.seed.partitions());
        source.ifLeading(source.metadata(partition).leader(), partition, leader -> {
            long end = leader.log().highWatermark();
            leader.deleteRecords(Math.max(0, end - random.nextLong(random.oneIn(2) ? 4 : end + 1)), FENCE_MS,
                    (_, _) -> {});
        });
    }

    /** Lets a leader commit alone, and then replaces it with a replica that lacks those records. */
    private void electUncleanly(MirrorSite source) {
        int leader = source.metadata(0).leader();
        if (!world.seed.isUnclean() || world.isReversed() || leader < 0)
            return;
        List<ClusterBroker> others = source.cluster.brokers().stream().filter(each -> each.id != leader)
                .toList();
        others.forEach(ClusterBroker::pause);
        world.runFor(FENCE_MS + random.nextInt(FENCE_MS));
        others.forEach(ClusterBroker::resume);
        stallLeader(source);
        if (source.metadata(0).leader() != leader)
            world.count(Situation.UNCLEAN_ELECTION);
    }

    private void stallLeader(MirrorSite site) {
        int leader = site.metadata(0).leader();
        if (leader < 0)
            return;
        site.cluster.broker(leader).pause();
        world.runFor(FENCE_MS);
        site.cluster.broker(leader).resume();
    }

    /** Lets the source delete or compact records that are not copied; sometimes for longer than tombstones last. */
    private void fallBehind(MirrorOperator mirror) {
        mirror.setPaused(true);
        world.runFor(random.nextInt(2 * FENCE_MS));
        deleteRecords(mirror.source);
        if (world.seed.isCompacted() && !world.isReversed() && random.oneIn(3))
            outlastTombstones(mirror);
        mirror.setPaused(false);
    }

    /** The replicas of each cluster are in sync meanwhile, since they would miss tombstones too. */
    void outlastTombstones(MirrorOperator mirror) {
        mirror.source.cluster.endFaults();
        mirror.copy.cluster.endFaults();
        world.runFor(4 * FENCE_MS);
        world.scheduler.clock().advanceMs(MirrorSeed.DELETE_RETENTION_MS);
        world.runFor(2 * FENCE_MS);
        world.count(Situation.LONG_PAUSE);
    }

    /** Replaces the source's topic; often while the link holds the mirror's requests back. */
    void recreate(MirrorOperator mirror) {
        MirrorSite source = mirror.source;
        if (world.seed.isByName() || random.oneIn(2)) {
            for (int i = 0; i < MirrorSeed.BROKERS * MirrorSeed.BROKERS; i++)
                world.link.cut(mirror.copy.host(i / MirrorSeed.BROKERS), source.host(i % MirrorSeed.BROKERS));
            world.runFor(random.nextInt(FENCE_MS));
        }
        world.await("the new topic's leaders run", source.cluster::allTakePart);
        source.stop();
        source.cluster.controller.commit(List.of(Events.topicDeleted(source.topicId())));
        source.createTopic(new Uuid(random.nextLong(), random.nextLong()));
        if (world.seed.isByName())
            world.runFor(UNCHECKED_MS);
        source.begin(source.cluster);
        world.count(Situation.RECREATION);
    }
}
