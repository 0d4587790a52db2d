package io.tidemark.testing.faults.saturation;

import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodAudit;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.flood.FloodLedger;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.Machines;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** The topic of the saturating writers. It has one partition, so that all of them load one leader. Used by one thread. */
final class SaturatedTopic {
    private static final TopicPartition PARTITION = new TopicPartition(FaultTopics.SATURATED, 0);
    private static final Duration READS_WITHIN = Duration.ofSeconds(90);
    private static final int READS_OF_A_LOSS = 3;
    /** Prints 0 for a node without a replica, or with a failed disk. */
    private static final String MEBIBYTES = "size=$(du -sm \"$1\" 2> /dev/null | cut -f 1) || true; echo \"${size:-0}\"";

    private final Machines machines;

    SaturatedTopic(Machines machines) {
        this.machines = machines;
    }

    void create() throws Exception {
        machines.endpoint().createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 3)
                .configs(Map.of("segment.bytes", String.valueOf(64 << 20), "file.delete.delay.ms", "100"))));
    }

    /** Returns the number of nodes on which the topic takes more than that. */
    int nodesAbove(int megabytes) throws IOException {
        int count = 0;
        for (int node = 1; node <= machines.nodes(); node++) {
            String size = machines.shell(node, MEBIBYTES,
                    machines.logDirectory(node).resolve(PARTITION.toString()));
            if (Long.parseLong(size.strip()) << 20 > megabytes * 1_000_000L)
                count++;
        }
        return count;
    }

    /**
     * Deletes all committed records, and returns the offset after them. The request names that offset, so that one
     * which a fault has delayed deletes nothing of the next flood.
     */
    long deleteRecords() throws ExecutionException, InterruptedException {
        try (Admin admin = machines.endpoint().admin()) {
            long end = admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).partitionResult(PARTITION)
                    .get().offset();
            admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(end))).all().get();
            return end;
        }
    }

    /** A former leader that is cut off reports an old end, so missing records are sought again in a healthy cluster. */
    FloodCounts audit(Flood flood, FloodLedger ledger) throws InterruptedException {
        for (int read = 1;; read++) {
            FloodCounts counts = FloodAudit.read(machines.endpoint().outsideServers(), flood, 1, ledger,
                    READS_WITHIN);
            if (counts.lost() == 0 || read == READS_OF_A_LOSS)
                return counts;
            String problem = new ClusterHealth(machines).await(ClusterHealth.RECOVERS_WITHIN);
            if (problem != null)
                throw new KafkaException(counts.lost() + " acknowledged records are missing, and " + problem);
        }
    }
}
