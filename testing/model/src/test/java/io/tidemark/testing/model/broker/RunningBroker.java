package io.tidemark.testing.model.broker;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.directory.SyncedLogs;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.SimulatedReplicas;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A broker's machine: a disk, and the process that runs on it now. */
final class RunningBroker {
    /**
     * The part of a {@link BrokerView} that outlasts a process.
     *
     * @param checkpoints the recovery point and the high watermark with which the next process begins
     */
    record MachineState(boolean hasLostPower, int durableOffset, boolean isMarked,
            List<String> checkpoints) {}

    /** Passes before each input. All that happened before is then long ago, so no time is part of a state. */
    private static final long LONGER_THAN_ANY_LAG_MS = 120_000;
    private static final Path DATA = Path.of("/data");
    private static final String SEGMENT = "00000000000000000000.log";
    private static final List<String> CHECKPOINTS = List.of("recovery-point-offset-checkpoint",
            "replication-offset-checkpoint");
    private static final int MAX_CHECKPOINT_BYTES = 1024;
    private static final Map<BrokerSetup, NodeConfig> CONFIGS = new HashMap<>();

    private final BrokerSetup setup;
    private final NodeConfig config;
    private final SimulatedClock clock = new SimulatedClock();
    private final SeededRandomness random = new SeededRandomness(0);
    private final SimulatedDisk disk = new SimulatedDisk(0).withClock(clock);
    private ModelledProcess process;
    private boolean hasLostPower;
    private int durableOffset;

    RunningBroker(BrokerSetup setup) {
        this.setup = setup;
        config = CONFIGS.computeIfAbsent(setup, RunningBroker::configOf);
        process = start();
    }

    private static NodeConfig configOf(BrokerSetup setup) {
        List<String> lines = new ArrayList<>(List.of("process.roles=broker", "node.id=" + setup.id(),
                "listeners=PLAINTEXT://broker:9092", "controller.quorum.voters=9@controller:9093",
                "controller.listener.names=CONTROLLER"));
        if (setup.optsOut())
            lines.add("log.flush.interval.messages=" + MetadataSnapshot.MANY_MESSAGES);
        return NodeConfigs.of(lines.toArray(String[]::new));
    }

    private ModelledProcess start() {
        disk.restart();
        LogStore store = SimulatedReplicas.store(config.nodeId(), disk, clock, random,
                new FailingFaultHandler(), 2, LogConfig.DEFAULT, List.of(DATA));
        return new ModelledProcess(config, clock, store, SyncedLogs.in(store), setup);
    }

    BrokerOutput handle(BrokerInput input) {
        clock.advanceMs(LONGER_THAN_ANY_LAG_MS);
        switch (input) {
            case BrokerInput.Killed _ -> disk.processCrash();
            case BrokerInput.PowerLost(int keptRecords) -> losePower(keptRecords);
            default -> {
                return passToProcess(input);
            }
        }
        process = start();
        return BrokerOutput.NONE;
    }

    /** A sync covers what was written when it began, although the simulated disk forces the whole file. */
    private BrokerOutput passToProcess(BrokerInput input) {
        hasLostPower &= !(input instanceof BrokerInput.EpochAssigned);
        if (input instanceof BrokerInput.DiskSyncs || input instanceof BrokerInput.SyncCompletes)
            durableOffset = Math.max(durableOffset, Objects.requireNonNull(process.runningSync()).upTo());
        BrokerOutput output = process.handle(input);
        PartitionLog log = process.log();
        durableOffset = log == null ? 0 : (int) Math.min(durableOffset, log.logEndOffset());
        return output;
    }

    /** The search chooses what is lost, and not the disk's randomness. */
    private void losePower(int keptRecords) {
        PartitionLog log = process.log();
        try {
            if (log != null && isMarked())
                LogMarker.SYNCED.set(disk, log.directory());
            disk.syncEverything();
            if (log != null)
                disk.truncateExternally(log.directory().resolve(SEGMENT),
                        (long) keptRecords * StoredValue.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disk.powerFailure(random);
        hasLostPower = true;
        durableOffset = keptRecords;
    }

    /** The marker is dangerous only where it stays, so a power failure undoes a deletion that was not synced. */
    private boolean isMarked() {
        PartitionLog log = process.log();
        try {
            return log != null && (LogMarker.SYNCED.isSet(disk, log.directory())
                    || PrivateState.isNameDurable(disk, log.directory().resolve(LogMarker.SYNCED.fileName)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the partition's offset in a checkpoint, whose last line ends with it. */
    private String checkpointed(String file) {
        try {
            String text = new AtomicFile(disk, DATA.resolve(file)).readText(MAX_CHECKPOINT_BYTES);
            return text == null || !text.contains(" ") ? "0" : text.substring(text.lastIndexOf(' ')).strip();
        } catch (IOException | CorruptStateFileException e) {
            throw new IllegalStateException(e);
        }
    }

    BrokerView view() {
        return process.view(new MachineState(hasLostPower, durableOffset, isMarked(),
                CHECKPOINTS.stream().map(this::checkpointed).toList()));
    }
}
