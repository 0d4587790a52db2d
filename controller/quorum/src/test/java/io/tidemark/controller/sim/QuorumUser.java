package io.tidemark.controller.sim;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Proposes numbered batches while it leads, and checks the order of the quorum's events. */
final class QuorumUser implements QuorumListener {
    final int id;
    final SimulatedProcess process;
    final SimulatedShard shard;
    private final MetadataQuorum quorum;
    ClusterImage image = ClusterImage.EMPTY;
    int leads;
    int failures;
    private long sequence;
    private boolean hasImage;

    QuorumUser(SimulatedQuorum quorums, int id, SimulatedProcess process) {
        this.id = id;
        this.process = process;
        this.shard = process.shard("user-" + id);
        this.quorum = quorums.start(id, process, shard, this);
    }

    @Override
    public void onLeaderStart(int term) {
        requireOwner();
        leads = term;
        sequence = 0;
        propose(Events.barrier(term, id));
    }

    /**
     * Proposes a config with the name of the batch; does nothing and returns null if this node does not believe that it
     * leads.
     */
    @Nullable
    String proposeOne() {
        if (leads == 0)
            return null;
        String name = leads + "-" + sequence;
        propose(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of("k", name)));
        return name;
    }

    private void propose(MetadataRecord record) {
        quorum.propose(leads,
                MetadataBatch.newBuilder()
                        .setEpoch(leads)
                        .setSequence(sequence++)
                        .addRecords(record)
                        .build()
                        .toByteString());
    }

    void resign() {
        quorum.resign(leads, "test");
    }

    @Override
    public void onLeaderStop() {
        requireOwner();
        leads = 0;
    }

    @Override
    public void onProposalFailed(int term, String reason) {
        requireOwner();
        failures++;
    }

    @Override
    public void onCommitted(List<Committed> entries) {
        requireOwner();
        for (Committed each : entries) {
            long expected = image.endOffset() == 0 ? 1 : image.endOffset();
            if (each.offset() != expected)
                throw new AssertionError("node " + id + " hears of " + each.offset() + " at " + expected);
            if (!Objects.equals(each.replayed().delta().before(), image))
                throw new AssertionError("node " + id + ": the images do not follow each other");
            image = each.replayed().after();
        }
        hasImage = true;
    }

    @Override
    public void onSnapshot(ClusterImage snapshot) {
        requireOwner();
        if (hasImage && snapshot.endOffset() <= image.endOffset())
            throw new AssertionError("a snapshot goes back");
        if (leads != 0)
            throw new AssertionError("a leader got a snapshot");
        image = snapshot;
        hasImage = true;
    }

    private void requireOwner() {
        shard.requireOwner(this);
    }
}
