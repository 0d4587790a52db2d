package io.tidemark.testing.faults.rack;

import io.tidemark.testing.faults.injection.TestBed;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.ClusterLayout.Rack;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.ReportedCluster;
import io.tidemark.testing.faults.machine.ReportedCluster.PartitionView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Checks a running cluster in racks. Used by one thread at a time. */
public final class RackChecks {
    /** The heading of the figures about the placement of replicas. */
    public static final String PLACEMENT = "Partitions checked for a replica in each rack";
    /** The heading of the figures about lost racks. */
    public static final String LOSSES = "Racks lost while writes went on";

    private static final Duration FAILS_OVER_WITHIN = Duration.ofMinutes(1);

    private final TestBed bed;
    private final ClusterLayout layout;
    private final ClusterEndpoint endpoint;
    private int survivedLosses;
    private long longestFailoverNanos;

    public RackChecks(TestBed bed) {
        this.bed = bed;
        layout = bed.machines().layout();
        endpoint = bed.machines().endpoint();
    }

    /** Creates the topic that {@link #whileAway} writes to, with a partition for each broker to lead. */
    public void createTopic() throws Exception {
        endpoint.createTopics(List
                .of(new NewTopic(FaultTopics.RACKS, layout.brokers().size(), (short) layout.racks().size())));
    }

    /**
     * Waits until the cluster works without a rack that has just been lost: all partitions have leaders elsewhere,
     * writes with acks=all are acknowledged, and each workload has made progress.
     *
     * @return why it does not
     */
    public Optional<String> whileAway(Rack rack) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Optional<String> problem = bed.health().awaitWritableWithout(rack.nodes(), FAILS_OVER_WITHIN);
        if (problem.isEmpty())
            problem = writeToEachPartition(rack);
        longestFailoverNanos = Math.max(longestFailoverNanos, System.nanoTime() - begin);
        if (problem.isEmpty())
            problem = bed.clients().awaitService(_ -> true);
        if (problem.isEmpty())
            survivedLosses++;
        return problem.map(each -> "without rack " + rack.name() + ", " + each);
    }

    /** This process also reaches a rack that is cut off, whose metadata is outdated, so it asks the others only. */
    private Optional<String> writeToEachPartition(Rack lost) throws InterruptedException {
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                endpoint.outsideServers(lost.outside(layout.brokers())), ProducerConfig.ACKS_CONFIG, "all",
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) FAILS_OVER_WITHIN.toMillis());
        try (Producer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(),
                new StringSerializer())) {
            List<Future<?>> writes = new ArrayList<>();
            for (int partition = 0; partition < layout.brokers().size(); partition++)
                writes.add(
                        producer.send(new ProducerRecord<>(FaultTopics.RACKS, partition, "", lost.name())));
            for (Future<?> each : writes)
                each.get();
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of("a write with acks=all has failed: " + e.getCause());
        }
    }

    /**
     * Checks the placement of all partitions of a healthy cluster, and reports the figures of the run.
     *
     * @return what is wrong with it
     */
    public Optional<String> finish(BiConsumer<String, String> figures) throws IOException {
        ReportedCluster cluster = ReportedCluster.read(endpoint, layout.brokers().getFirst());
        figures.accept(PLACEMENT, cluster.partitions().size() + ", of " + String.join(", ",
                cluster.partitions().values().stream().map(PartitionView::topic).distinct().toList()));
        if (survivedLosses > 0)
            figures.accept(LOSSES,
                    String.format(Locale.ROOT, "%d; all partitions were writable after at most %.1f s",
                            survivedLosses, longestFailoverNanos / 1e9));
        return RackRules.spread(cluster, layout.racks());
    }
}
