package io.tidemark.controller.balance;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.call.BalanceCopy;
import io.tidemark.controller.call.LoadReport;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.controller.call.TopicLoad;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.partition.AlterPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;

/** Brokers 0 to n with one topic, whose copies end when the test says so, and the balance of its active controller. */
final class BalancedCluster {
    static final Uuid TOPIC = new Uuid(7, 7);
    static final long BYTES = 10_000_000;
    static final BalanceSettings ON = new BalanceSettings(true, TimeUnit.SECONDS.toNanos(300), 1_000_000_000,
            Set.of(), List.of(), 3);
    static final BalanceSettings OFF = new BalanceSettings(false, ON.intervalNanos(), ON.maxBytesPerSecond(),
            Set.of(), List.of(), 3);

    /** What each broker was last told to copy, as it reports to the next active controller. */
    private List<BalanceCopy> copies = List.of();
    private final Map<Integer, BrokerLoad> loads = new HashMap<>();

    /** Brokers that do not report, as those of an older release. */
    final Set<Integer> silent = new HashSet<>();
    Set<Integer> cordoned = Set.of();
    ClusterImage image;
    BalanceSettings settings = ON;
    long nowNanos;
    BalanceJob job = new BalanceJob(-BalanceJob.ADOPTION_NANOS);
    long shardDelayNanos = 100_000;

    /** @param partitions all of them are on brokers 0 to 2 */
    BalancedCluster(int brokers, int partitions) {
        image = ClusterImages.ofBrokers(brokers);
        List<MetadataRecord> records = new ArrayList<>(List.of(Events.topic(TOPIC, "orders")));
        for (int i = 0; i < partitions; i++)
            records.add(Events.created(Events.partition(TOPIC, i, i % 3, (i + 1) % 3, (i + 2) % 3)));
        apply(records);
    }

    void apply(List<MetadataRecord> records) {
        image = ClusterImages.replayed(image, records);
    }

    <R> R decide(ControllerCommand<R> command) {
        ControllerResult<R> result = command.decide(image, ClusterImages.context());
        apply(result.records());
        return result.response();
    }

    /** Another controller becomes active. */
    void failOver() {
        job = new BalanceJob(nowNanos);
        loads.clear();
        report();
    }

    /** Lets some time pass, and carries the next step out. */
    BalanceStep stepAfterMs(long ms) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(ms);
        report();
        BalanceStep step = job
                .step(new Observation(nowNanos, image, loads, settings, cordoned));
        copies = step.directive().getCopiesList();
        decide(BalanceCommands.start(step.starts()));
        decide(BalanceCommands.cancel(step.cancels()));
        decide(BalanceCommands.elect(step.elections()));
        return step;
    }

    BalanceStep step() {
        return stepAfterMs(BalanceJob.STEP_MS);
    }

    private void report() {
        for (int id : new Observation(nowNanos, image, loads, settings, cordoned).running()) {
            if (silent.contains(id))
                continue;
            LoadReport report = LoadReport.newBuilder().addAllCopies(copies)
                    .setShardDelayNanos(shardDelayNanos)
                    .setReplicas(ReplicaLoads.newBuilder().setWindowMs(1_000).addTopics(ledBy(id))).build();
            loads.put(id, BrokerLoad.after(loads.get(id), report, nowNanos));
        }
    }

    private TopicLoad ledBy(int broker) {
        TopicLoad.Builder led = TopicLoad.newBuilder().setTopicIdHigh(TOPIC.getMostSignificantBits())
                .setTopicIdLow(TOPIC.getLeastSignificantBits());
        for (int i = 0; i < topic().partitions().size(); i++) {
            if (partition(i).leader() == broker)
                led.addPartitions(i).addBytes(BYTES).addAppendedBytes(1_000);
        }
        return led.build();
    }

    TopicImage topic() {
        return Objects.requireNonNull(image.topics().topic(TOPIC));
    }

    PartitionImage partition(int number) {
        return topic().partitions().get(number);
    }

    TopicIdPartition id(int number) {
        return new TopicIdPartition(TOPIC, number, "orders");
    }

    /** Returns the partitions that are being reassigned. */
    List<Integer> reassigning() {
        List<Integer> found = new ArrayList<>();
        for (int i = 0; i < topic().partitions().size(); i++) {
            if (partition(i).isReassigning())
                found.add(i);
        }
        return found;
    }

    /** Ends all copies between running brokers: their leaders take the new replicas into the ISRs. */
    void copyAll() {
        for (int number : reassigning()) {
            PartitionImage partition = partition(number);
            List<BrokerState> isr = partition.replicas().stream().filter(this::isRunning)
                    .mapToObj(id -> new BrokerState().setBrokerId(id).setBrokerEpoch(ClusterImages.epoch(id)))
                    .toList();
            AlterPartitionRequestData request = new AlterPartitionRequestData()
                    .setBrokerId(partition.leader()).setBrokerEpoch(ClusterImages.epoch(partition.leader()))
                    .setTopics(List.of(new AlterPartitionRequestData.TopicData().setTopicId(TOPIC)
                            .setPartitions(List.of(new AlterPartitionRequestData.PartitionData()
                                    .setPartitionIndex(number).setLeaderEpoch(partition.leaderEpoch())
                                    .setPartitionEpoch(partition.partitionEpoch())
                                    .setNewIsrWithEpochs(isr)))));
            decide((now, context) -> new AlterPartition().decide(now, request, context));
        }
    }

    private boolean isRunning(int broker) {
        return Objects.requireNonNull(image.brokers().broker(broker)).canLead();
    }

    /** Steps until nothing is being copied or waits, and ends all copies meanwhile. */
    void settle() {
        for (int i = 0; i < 1_000; i++) {
            BalanceStep step = step();
            copyAll();
            if (step.nextMs() > BalanceJob.STEP_MS)
                return;
        }
        throw new AssertionError("it does not come to rest: " + image);
    }

    /** Returns how many replicas a broker has. */
    int replicasOn(int broker) {
        int count = 0;
        for (PartitionImage each : topic().partitions())
            count += each.replicas().contains(broker) ? 1 : 0;
        return count;
    }

    /** Returns how many partitions a broker leads. */
    int ledBy(int broker, Set<Integer> among) {
        return (int) among.stream().filter(each -> partition(each).leader() == broker).count();
    }
}
