package io.tidemark.replication.objectstore;

import io.tidemark.common.port.Disk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a store in a directory of the machine's disk and of the simulated one. */
@ParameterizedClass
@EnumSource
final class DirectoryStoreContractTest implements ObjectStoreContract {
    enum Kind {
        MACHINE,
        SIMULATED
    }

    private final Disk disk;
    private @Nullable ObjectStore store;

    @TempDir
    Path directory;

    DirectoryStoreContractTest(Kind kind) {
        disk = switch (kind) {
            case MACHINE -> OsDisk.INSTANCE;
            case SIMULATED -> new SimulatedDisk(1);
        };
    }

    @BeforeEach
    void open() throws IOException {
        disk.createDirectories(directory);
        store = DirectoryStore.open(disk, directory, new SimulatedClock(), new SeededRandomness(1));
    }

    @Override
    public ObjectStore store() {
        return Objects.requireNonNull(store);
    }

    @Override
    public int largeBytes() {
        return 3_000_000;
    }
}
