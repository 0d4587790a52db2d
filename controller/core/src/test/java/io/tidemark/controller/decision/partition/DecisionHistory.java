package io.tidemark.controller.decision.partition;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaFitness;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The controller's part of a history: the image, the decisions, the running sweeps, and the conditions after each batch
 * of records. Sweeps take steps of two changes, so that much happens in between.
 */
final class DecisionHistory {
    static final int BROKERS = 5;

    record Place(Uuid topicId, int partition) {}

    /**
     * A running sweep.
     *
     * @param departing the broker that it removes, or -1
     * @param whenDone runs at its end
     */
    record Running(Sweep sweep, int departing, Runnable whenDone) {}

    /**
     * The cause of a batch of records.
     *
     * @param mayBeUnclean whether an operator requested unclean elections
     * @param caughtUp the brokers that had caught up with a leader that proposes an ISR
     */
    record Cause(boolean mayBeUnclean, Map<Place, BrokerIds> caughtUp) {
        static final Cause PLAIN = new Cause(false, Map.of());
        static final Cause UNCLEAN = new Cause(true, Map.of());
    }

    final SeededRandomness random;
    final Map<Integer, HistoryBroker> processes = new TreeMap<>();
    final Map<Place, PartitionModel> models = new HashMap<>();
    final List<Running> sweeps = new ArrayList<>();

    ClusterImage image = ClusterImage.EMPTY;

    DecisionHistory(SeededRandomness random) {
        this.random = random;
        for (int id = 1; id <= BROKERS; id++)
            processes.put(id, new HistoryBroker(id));
    }

    DecisionContext context() {
        Set<Integer> leaving = new HashSet<>();
        sweeps.forEach(each -> leaving.add(each.departing()));
        leaving.remove(-1);
        return new DecisionContext(0, random, TestCluster.DEFAULTS, leaving, new StepSize(2, 3));
    }

    int minInsyncReplicas(TopicImage topic, PartitionImage partition) {
        return new TopicReplicationConfig.ByTopic(image, TestCluster.DEFAULTS).of(topic)
                .minInsyncReplicas(Assignment.of(partition).originalReplicas().size());
    }

    HistoryBroker process(int id) {
        return requireNonNull(processes.get(id));
    }

    /** Returns whether the process runs and has the epoch that is in the image. */
    boolean isAlive(int id) {
        BrokerImage broker = image.brokers().broker(id);
        return broker != null && id > 0 && process(id).isUp && process(id).epoch == broker.epoch();
    }

    <Q extends ApiMessage, R extends ApiMessage> R decide(Decision<Q, R> decision, Q request,
            Cause cause) {
        ControllerResult<R> controllerResult = decision.decide(image, request, context());
        apply(controllerResult.records(), cause);
        return controllerResult.response();
    }

    void start(Sweep sweep, int departing, Runnable whenDone) {
        sweeps.add(new Running(sweep, departing, whenDone));
    }

    /** Takes one step of one sweep. */
    void stepOne() {
        if (sweeps.isEmpty())
            return;
        Running running = sweeps.get(random.nextInt(sweeps.size()));
        apply(running.sweep().step(image, context()), Cause.PLAIN);
        if (running.sweep().isDone()) {
            sweeps.remove(running);
            running.whenDone().run();
        }
    }

    /** Changes the active controller; the new one has no sweeps. */
    void failOver() {
        sweeps.clear();
        start(UncleanElectionSweep.ofAllTopics(), -1, () -> {});
    }

    void runAll() {
        for (int steps = 0; !sweeps.isEmpty(); steps++) {
            if (steps > 100_000)
                throw new AssertionError("sweeps do not end: " + sweeps);
            stepOne();
        }
    }

    /** Replays a batch, and checks all conditions. */
    void apply(List<MetadataRecord> records, Cause cause) {
        if (records.isEmpty())
            return;
        ClusterImage before = image;
        image = ClusterImages.replayed(image, records);
        models.keySet().removeIf(place -> image.topics().topic(place.topicId()) == null);
        for (TopicImage topic : image.topics().all()) {
            for (int i = 0; i < topic.partitions().size(); i++)
                check(before, topic, i, records, cause);
        }
    }

    /** Returns how often a batch changes a partition. */
    private static long changes(List<MetadataRecord> records, Place place) {
        return records.stream().filter(MetadataRecord::hasPartitionChanged)
                .map(MetadataRecord::getPartitionChanged)
                .filter(each -> each.getPartition() == place.partition()
                        && UuidValues.toUuid(each.getTopicId()).equals(place.topicId()))
                .count();
    }

    private void check(ClusterImage before, TopicImage topic, int partition, List<MetadataRecord> records,
            Cause cause) {
        PartitionImage now = topic.partitions().get(partition);
        int min = minInsyncReplicas(topic, now);
        PartitionImage was = before.topics().partition(topic.id(), partition);
        Place here = new Place(topic.id(), partition);
        PartitionModel model = models.computeIfAbsent(here, place -> new PartitionModel(now, min));
        boolean allowed = cause.mayBeUnclean()
                || new TopicReplicationConfig.ByTopic(image, TestCluster.DEFAULTS).of(topic)
                        .allowUncleanElection();
        model.changed(was == null ? now : was, now, min, allowed,
                Objects.requireNonNull(cause.caughtUp().getOrDefault(here, BrokerIds.NONE)),
                isAlive(now.leader()));
        model.requireNotForgotten(now);
        if (was != null && !was.equals(now)
                && now.partitionEpoch() != was.partitionEpoch() + changes(records, here))
            throw new AssertionError(
                    "the partition epoch did not rise with each change: " + was + " -> " + now);
        if (now.isr().size() >= min && !now.eligibleLeaderReplicas().isEmpty())
            throw new AssertionError("somebody is eligible beside an ISR of " + min + ": " + now);
        requireUnfenced(now);
        if (was == null || !now.equals(was))
            requireIntactLeader(now);
    }

    /** Requires that no member of the ISR that may lead is fitter than the leader. */
    private void requireIntactLeader(PartitionImage now) {
        if (!now.hasLeader() || now.fitness(now.leader()) == ReplicaFitness.FIT)
            return;
        ReplicaEligibility eligibility = ReplicaEligibility.of(image, context());
        for (int member : now.isr().toArray()) {
            if (now.fitness(member).compareTo(now.fitness(now.leader())) < 0
                    && eligibility.mayLead(now, member))
                throw new AssertionError("an unfit replica leads, and broker " + member + " could: " + now);
        }
    }

    private void requireUnfenced(PartitionImage now) {
        for (int member : now.isr().toArray()) {
            BrokerImage broker = image.brokers().broker(member);
            if (broker == null || broker.isFenced())
                throw new AssertionError("broker " + member + " is in an ISR, and fenced or gone: " + now);
        }
    }

    /** Marks the broker's logs as lost. */
    void lose(int broker) {
        models.values().forEach(each -> each.lose(broker));
    }

    List<Place> places() {
        return models.keySet()
                .stream()
                .sorted((a, b) -> a.topicId().equals(b.topicId()) ? a.partition() - b.partition()
                        : a.topicId().compareTo(b.topicId()))
                .toList();
    }

    PartitionImage at(Place place) {
        return Objects.requireNonNull(image.topics().partition(place.topicId(), place.partition()));
    }

    TopicImage topic(Place place) {
        return Objects.requireNonNull(image.topics().topic(place.topicId()));
    }

    PartitionModel model(Place place) {
        return Objects.requireNonNull(models.get(place));
    }

    boolean isDeparting(int broker) {
        return sweeps.stream().anyMatch(each -> each.departing() == broker);
    }
}
