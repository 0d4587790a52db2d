package io.tidemark.deploy.adopt;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ContradictingRecord;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.controller.raft.FirstSnapshot;
import io.tidemark.replication.directory.KafkaLogs;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * What the other nodes need to know about one node. Equal disks and settings result in equal reports.
 *
 * @param voter how a controller is identified and reached; null for a node that is only a broker
 * @param broker null for a node that is only a controller
 * @param metadata the node's copy of Kafka's metadata, converted
 */
record NodeReport(String clusterId, int nodeId, Quorum quorum, @Nullable VoterAdded voter,
        @Nullable Broker broker,
        List<MetadataRecord> metadata) {

    /**
     * The end of the node's metadata log, and the voters at that end.
     *
     * @param voters their directory ids by their node ids; a static quorum has the zero id
     */
    record Quorum(int lastEpoch, long endOffset, SortedMap<Integer, Uuid> voters) {
        /** The order in which Raft compares logs. */
        static final Comparator<Quorum> BY_PROGRESS = Comparator.comparingInt(Quorum::lastEpoch)
                .thenComparingLong(Quorum::endOffset);
    }

    /** @param minInsyncReplicas the value in the broker's file, or {@link #UNSET} */
    record Broker(int minInsyncReplicas, List<Uuid> directories, List<KafkaLogs.End> replicas) {
        static final int UNSET = 0;
    }

    ClusterImage image() throws CommandException {
        try {
            return ClusterImage.EMPTY.replay(metadata, FirstSnapshot.END_OFFSET).after();
        } catch (ContradictingRecord e) {
            throw new CommandException(
                    "Kafka's metadata on node " + nodeId + " cannot be converted: " + e.getMessage(), e);
        }
    }

    /** Only the metadata of controllers can be chosen, so that of other nodes need not be passed around. */
    NodeReport forOthers() {
        return voter != null ? this : new NodeReport(clusterId, nodeId, quorum, null, broker, List.of());
    }
}
