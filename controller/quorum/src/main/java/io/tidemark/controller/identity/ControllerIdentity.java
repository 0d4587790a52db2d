package io.tidemark.controller.identity;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This controller's identity: its node id, directory id and cluster id. The cluster id is set once, from the directory
 * or from the log. Safe on any thread, except that {@link #onClusterId} must be called by a single thread.
 */
public final class ControllerIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerIdentity.class);

    private final Disk disk;
    private final Path directory;
    private final MetadataLogDirectory above;
    private final Executor pool;
    private final FaultHandler faults;
    private volatile VoterFile file;

    /**
     * Creates the identity.
     *
     * @param file the file that was found or created in the directory
     * @param above the parent of {@code directory}
     * @param pool writes the cluster id; blocks
     */
    public ControllerIdentity(VoterFile file, Disk disk, Path directory, MetadataLogDirectory above,
            Executor pool, FaultHandler faults) {
        this.file = file;
        this.disk = disk;
        this.directory = directory;
        this.above = above;
        this.pool = pool;
        this.faults = faults;
    }

    public int nodeId() {
        return file.nodeId();
    }

    public Uuid directoryId() {
        return file.directoryId();
    }

    /** The cluster id; empty while it is not known. */
    public String clusterId() {
        return file.clusterId();
    }

    /** As {@link VoterFile#recoveryId}. */
    long recoveryId() {
        return file.recoveryId();
    }

    /** As {@link VoterFile#adoptionId}. */
    String adoptionId() {
        return file.adoptionId();
    }

    /**
     * Writes this node's directory id into the parent directory, once it is certain that the node joins the quorum.
     * Blocks.
     */
    public void align(Randomness randomness) throws IOException, IdentityRefused {
        above.align(file, randomness);
    }

    /**
     * Called when a cluster has accepted this node, which has no vote and no log yet: Kafka's tools need the cluster
     * id to add it as a voter. The {@link VoterFile} gets it together with the log. Blocks.
     */
    public void onJoining(String clusterId) throws IOException {
        above.copy(file, clusterId);
    }

    /** Called with the cluster id of the committed log; empty if the log has none yet. */
    public void onClusterId(String clusterId, long recoveryId) {
        VoterFile known = file;
        if (clusterId.isEmpty() || clusterId.equals(known.clusterId()))
            return;
        if (!known.clusterId().isEmpty())
            throw faults.handleFault("The metadata log in " + directory + " belongs to cluster " + clusterId
                    + ", but the directory belongs to cluster " + known.clusterId(), null);
        VoterFile updated = known.of(clusterId, recoveryId);
        file = updated;
        try {
            pool.execute(() -> write(updated));
        } catch (RejectedExecutionException e) {
            LOG.warn("The cluster id will be written to {} at the next start: {}", directory,
                    e.getMessage());
        }
    }

    /** Writes the cluster id. If that fails, the next start gets it from the log again. */
    private void write(VoterFile updated) {
        try {
            updated.write(disk, directory);
            above.copy(updated, updated.clusterId());
        } catch (IOException e) {
            LOG.warn("Failed to write the cluster id to {}: {}", directory, e.toString());
        }
    }
}
