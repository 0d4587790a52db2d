package io.tidemark.testing.faults.machine;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The equipment that the machines of a run have, and the reason for each piece that they lack. */
final class InstalledEquipment {
    private final Map<Equipment, String> missing = new EnumMap<>(Equipment.class);
    private @Nullable NodeDisks disks;
    private @Nullable NodeClocks clocks;

    private InstalledEquipment() {}

    /** Sets up disks and clocks, and tries the faults of the network on the first machine. */
    static InstalledEquipment install(MachinePlan plan, Hosts hosts) {
        InstalledEquipment installed = new InstalledEquipment();
        for (Equipment each : plan.equipment()) {
            try {
                plan.platform().lacks(each).ifPresent(reason -> installed.missing.put(each, reason));
                installed.install(each, hosts, plan.nodes());
            } catch (IOException e) {
                installed.missing.put(each, String.valueOf(e.getMessage()));
            }
        }
        return installed;
    }

    private void install(Equipment equipment, Hosts hosts, int nodes) throws IOException {
        MachineNetwork network = new MachineNetwork(hosts);
        switch (equipment) {
            case DISKS -> disks = hosts.createDisks();
            case CLOCKS -> clocks = NodeClocks.create(hosts, nodes);
            case PACKET_FILTER ->
                require("Cuts need iptables", () -> network.block(List.of(1), 1),
                        () -> network.pass(List.of(1), 1));
            case RATE_LIMITS -> require("A slow network needs tc and the kernel's tbf",
                    () -> network.startRateLimit(1, 1_000), () -> network.endRateLimit(1));
            case PACKET_LOSS -> require("A lossy network needs the module statistic of iptables",
                    () -> network.startLoss(1, 1), () -> network.endLoss(1, 1));
            case PACKET_DELAY -> require("Delays need perl and the target NFQUEUE of iptables",
                    () -> network.startDelay(1, 1), () -> network.endDelay(1));
            case POWER_SWITCH, DISK_FREEZE, STORE_SWITCH -> {
                // The platform decides.
            }
        }
    }

    /** Begins or ends a fault. */
    private interface Step {
        void run() throws IOException;
    }

    private static void require(String need, Step begin, Step end) throws IOException {
        try {
            begin.run();
            end.run();
        } catch (IOException e) {
            throw new IOException(need + ": " + e.getMessage(), e);
        }
    }

    Map<Equipment, String> missing() {
        return Map.copyOf(missing);
    }

    Optional<NodeDisks> disks() {
        return Optional.ofNullable(disks);
    }

    Optional<NodeClocks> clocks() {
        return Optional.ofNullable(clocks);
    }
}
