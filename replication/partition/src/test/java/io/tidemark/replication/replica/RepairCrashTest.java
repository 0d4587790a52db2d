package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedCrash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A crash during a repair makes nothing worse: after the restart the rest is found and repaired. */
class RepairCrashTest {
    /** More disk operations than a repair has, so that the last rounds do not crash. */
    private static final int MAX_OPERATIONS = 200;

    private int crashes;

    /** Damages files. */
    private interface Injury {
        void happen(DamagedReplica replica) throws IOException;
    }

    @ParameterizedTest
    @EnumSource
    void crashInARepairInPlace(CrashKind kind) throws IOException {
        crashEverywhere(kind, false, replica -> {
            Path segment = replica.segments().get(1);
            replica.overwrite(segment, 200, new byte[1_000]);
        });
        assertThat(crashes).as("the write, the sync, and that of the directory").isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void crashWhileASegmentIsRewritten(CrashKind kind) throws IOException {
        crashEverywhere(kind, true, replica -> {
            DamagedReplica.compact(replica.other);
            Path segment = replica.segments().get(1);
            replica.overwrite(segment, 200, new byte[800]);
        });
        assertThat(crashes).isGreaterThan(20);
    }

    @ParameterizedTest
    @EnumSource
    void crashWhileAMissingSegmentIsInserted(CrashKind kind) throws IOException {
        crashEverywhere(kind, false, replica -> replica.it.restart(() -> {
            try {
                replica.it.disk.delete(replica.segments().get(1));
                replica.it.disk.truncateExternally(replica.segments().get(2), 444);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }));
        assertThat(crashes).isGreaterThan(20);
    }

    private void crashEverywhere(CrashKind kind, boolean isCompacted, Injury injury) throws IOException {
        for (int operation = 1; operation < MAX_OPERATIONS; operation++) {
            LogConfig config = isCompacted ? DamagedReplica.CONFIG
                    .with(new Compaction(true, 0, 0, Long.MAX_VALUE, 1_000)) : DamagedReplica.CONFIG;
            DamagedReplica replica = new DamagedReplica(config).withKeys(40);
            injury.happen(replica);
            replica.it.lead(2, OneReplica.SELF);
            replica.it.run(replica.it.log::closeFiles);
            replica.it.disk.faults().crashInNext(operation, kind);
            boolean hasCrashed = crash(replica);
            if (hasCrashed)
                replica.it.restart();
            replica.it.disk.faults().heal();
            replica.it.lead(3, OneReplica.SELF);
            Map<String, Integer> found = replica.readNewest();
            assertThat(found).as("after %s in operation %s", kind, operation).isEqualTo(replica.newest);
            if (!hasCrashed)
                return;
            crashes++;
        }
        throw new AssertionError("the repair did not end");
    }

    private static boolean crash(DamagedReplica replica) {
        try {
            replica.readNewest();
        } catch (SimulatedCrash | AssertionError e) {
            assertThat(replica.it.disk.isCrashed()).as(e.toString()).isTrue();
        }
        return replica.it.disk.isCrashed();
    }
}
