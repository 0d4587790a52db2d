package io.tidemark.testing.model.broker;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.SimulatedReplicas;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A broker's machine: a disk, and the process that runs on it now. */
final class RunningBroker {
    /** Passes before each input. All that happened before is then long ago, so no time is part of a state. */
    private static final long LONGER_THAN_ANY_LAG_MS = 120_000;
    private static final Path DATA = Path.of("/data");
    private static final String SEGMENT = "00000000000000000000.log";
    private static final Map<Integer, NodeConfig> CONFIGS = new HashMap<>();

    private final NodeConfig config;
    private final SimulatedClock clock = new SimulatedClock();
    private final SeededRandomness random = new SeededRandomness(0);
    private final SimulatedDisk disk = new SimulatedDisk(0).withClock(clock);
    private ModelledProcess process;
    private boolean hasLostPower;

    RunningBroker(int id) {
        config = CONFIGS.computeIfAbsent(id, _ -> NodeConfigs.of("process.roles=broker", "node.id=" + id,
                "listeners=PLAINTEXT://broker:9092", "controller.quorum.voters=9@controller:9093",
                "controller.listener.names=CONTROLLER"));
        process = start();
    }

    private ModelledProcess start() {
        disk.restart();
        return new ModelledProcess(config, clock,
                SimulatedReplicas.store(config.nodeId(), disk, clock, random,
                        new FailingFaultHandler(), 2, LogConfig.DEFAULT, List.of(DATA)));
    }

    BrokerOutput handle(BrokerInput input) {
        clock.advanceMs(LONGER_THAN_ANY_LAG_MS);
        switch (input) {
            case BrokerInput.Killed _ -> disk.processCrash();
            case BrokerInput.PowerLost(int keptRecords) -> losePower(keptRecords);
            default -> {
                hasLostPower &= !(input instanceof BrokerInput.EpochAssigned);
                return process.handle(input);
            }
        }
        process = start();
        return BrokerOutput.NONE;
    }

    /** The search chooses what is lost, and not the disk's randomness. */
    private void losePower(int keptRecords) {
        disk.syncEverything();
        PartitionLog log = process.log();
        try {
            if (log != null)
                disk.truncateExternally(log.directory().resolve(SEGMENT),
                        (long) keptRecords * StoredValue.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disk.powerFailure(random);
        hasLostPower = true;
    }

    BrokerView view() {
        return process.view(hasLostPower);
    }
}
