package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tries out on this machine what faults need, and removes it again. */
public final class EquipmentCheck {
    private EquipmentCheck() {}

    /**
     * Returns a sentence for each of the needed things that this machine lacks.
     *
     * @throws IOException if it has no network namespaces, which every run needs
     */
    public static Map<Equipment, String> missing(Set<Equipment> needed) throws IOException {
        Map<Equipment, String> missing = new EnumMap<>(Equipment.class);
        Path directory = Files.createTempDirectory("equipment");
        try (Removal removal = Removal.start()) {
            removal.add(List.of("rm -rf '" + directory + "'"));
            Namespaces namespaces = Namespaces.make(1);
            removal.add(namespaces.removal());
            for (Equipment each : needed) {
                try {
                    tryOut(each, directory, namespaces, removal);
                } catch (IOException e) {
                    missing.put(each, String.valueOf(e.getMessage()));
                }
            }
        }
        return missing;
    }

    private static void tryOut(Equipment equipment, Path directory, Namespaces namespaces, Removal removal)
            throws IOException {
        switch (equipment) {
            case CLOCKS -> NodeClocks.create(directory, 1);
            case DISKS -> {
                NodeDisks disks = NodeDisks.create(directory, 1);
                removal.add(disks.removal());
                require("Faults of disks need fallocate",
                        List.of("fallocate", "-l", "4096", disks.directory(1).resolve("file").toString()));
            }
            case RATE_LIMITS -> require("A slow network needs tc and the kernel's tbf", namespaces.inside(1,
                    List.of("tc qdisc add dev eth0 root tbf rate 1mbit burst 16kb latency 400ms"
                            .split(" "))));
            case PACKET_LOSS ->
                require("A lossy network needs the module statistic of iptables", namespaces.inside(1,
                        List.of("iptables -w -I INPUT -m statistic --mode random --probability 0.1 -j DROP"
                                .split(" "))));
        }
    }

    private static void require(String what, List<String> command) throws IOException {
        String failure = SystemCommand.failureOf(command);
        if (failure != null)
            throw new IOException(what + ": " + failure);
    }
}
