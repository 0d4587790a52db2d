package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.active.ControllerLimits;
import java.util.ArrayList;
import java.util.List;

/** Three controllers, and some brokers. */
final class ModelCluster {
    /** The first broker's id; the others follow. */
    static final int FIRST_BROKER = 10;

    private final ModelWorld world;
    private final List<ModelControllerNode> controllers = new ArrayList<>();
    private final List<ModelBroker> brokers = new ArrayList<>();

    ModelCluster(ModelWorld world, int brokerCount, ControllerLimits controllerLimits) {
        this.world = world;
        for (int id : ModelWorld.CONTROLLERS)
            controllers.add(new ModelControllerNode(world, id, controllerLimits));
        for (int i = 0; i < brokerCount; i++)
            brokers.add(new ModelBroker(world, FIRST_BROKER + i, "broker-" + i));
        world.brokers.addAll(brokers);
    }

    List<ModelControllerNode> controllers() {
        return controllers;
    }

    List<ModelBroker> brokers() {
        return brokers;
    }

    List<FaultTarget> faultTargets() {
        List<FaultTarget> all = new ArrayList<>(controllers);
        all.addAll(brokers);
        return all;
    }

    void start() {
        faultTargets().forEach(FaultTarget::start);
    }

    /** Returns how many moves of the automatic balance were started. */
    long balancingMoves() {
        return controllers.stream().mapToLong(ModelControllerNode::balancingMoves).sum();
    }

    /** Returns the active controller; if several consider themselves active for a while, any of them. */
    ModelControllerNode active() {
        return controllers.stream().filter(ModelControllerNode::isActive).findFirst().orElseThrow();
    }

    /**
     * Returns whether one controller is active, all images are equal, all brokers are unfenced, and each partition has
     * a leader and a complete ISR, and is not being reassigned.
     */
    boolean isAtRest() {
        ClusterImage newest = world.history.newest();
        return controllers.stream().filter(ModelControllerNode::isActive).count() == 1
                && controllers.stream().allMatch(each -> has(each, newest))
                && brokers.stream().allMatch(each -> isUnfenced(each, newest))
                && newest.topics().all().stream().allMatch(ModelCluster::isHealthy);
    }

    private static boolean has(ModelControllerNode controller, ClusterImage newest) {
        ModelControllerNode.Incarnation incarnation = controller.incarnation();
        return incarnation != null
                && incarnation.shard.call(incarnation.controller::committed).equals(newest);
    }

    private static boolean isUnfenced(ModelBroker broker, ClusterImage newest) {
        ModelBroker.Incarnation incarnation = broker.incarnation();
        BrokerImage image = newest.brokers().broker(broker.id);
        return incarnation != null && incarnation.isRunning() && incarnation.image().equals(newest)
                && image != null
                && !image.isFenced() && image.epoch() == incarnation.epoch();
    }

    private static boolean isHealthy(TopicImage topic) {
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionImage partition = topic.partitions().get(number);
            if (needsOperator(partition))
                continue;
            if (!partition.hasLeader() || partition.isReassigning()
                    || partition.isr().size() < partition.replicas().size())
                return false;
        }
        return true;
    }

    /**
     * Returns whether the last eligible replica lost its log: only an unclean election gives the partition a leader.
     */
    private static boolean needsOperator(PartitionImage partition) {
        return !partition.hasLeader() && partition.isr().isEmpty()
                && partition.eligibleLeaderReplicas().isEmpty() && partition.lastKnownLeader() < 0;
    }
}
