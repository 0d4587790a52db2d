package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.cluster.cloud.CloudProfile;
import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodAudit;
import io.tidemark.testing.cluster.flood.FloodProcess;
import java.io.IOException;
import java.time.Duration;

/** Writers send more than the volumes can take, without a pause. */
record OutrunCase(Duration duration) implements CloudCase {
    private static final int WRITERS = 8;
    private static final int PARTITIONS = 12;
    private static final int RECORD_BYTES = 10_000;
    /**
     * The writers keep this many seconds of a volume's rate without an answer. Full default buffers would take so long
     * to drain that records expire in them, whatever the cluster does.
     */
    private static final int BACKLOG_S = 10;

    @Override
    public String name() {
        return "outrun";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        Flood flood = flood(cluster.machines().profile());
        long neededBytes = (long) CloudCluster.NODES * flood.records() * RECORD_BYTES;
        if (cluster.home().toFile().getUsableSpace() < neededBytes)
            throw new IOException("The case needs " + (neededBytes >> 30)
                    + " GiB of free space; lower -Dvolume.mib or -Doutrun.s");
        cluster.start();
        cluster.create(CloudCluster.spread(flood.topic(), PARTITIONS, CloudCluster.NODES));
        trial.startWriters();
        trial.begin();
        FloodProcess.Written written = trial.write(flood);
        trial.put("mb_per_s", flood.megabytes(written.ledger().acknowledged())
                / ((System.nanoTime() - written.startNanos()) / 1e9));
        trial.put("backlog_mb", flood.megabytes(written.peakWaiting()));
        trial.end();
        trial.count(FloodAudit.read(cluster.servers().bootstrapServers(), flood, PARTITIONS, written.ledger(),
                duration.plus(CloudCluster.PATIENCE)));
    }

    /** It has more records than a node's volume and memory can take, so its duration ends it. */
    private Flood flood(CloudProfile profile) {
        long backlogBytes = BACKLOG_S * profile.bytesPerS();
        long mostBytes = duration.toSeconds() * profile.bytesPerS() + profile.memoryBytes() + backlogBytes;
        return new Flood("flood", 0, WRITERS, RECORD_BYTES, Math.toIntExact(mostBytes / RECORD_BYTES),
                Math.toIntExact(backlogBytes / RECORD_BYTES / WRITERS), duration);
    }
}
