package io.tidemark.testing.cluster.cloud;

import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.PacketDelay;
import io.tidemark.testing.cluster.Removal;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A machine with the limits of a {@link CloudProfile} for each node. Thread-safe once it is created. */
public final class CloudMachines implements NodeHosts {
    /** Differs from the queue of the fault {@code delay}, so that both delays add up. */
    private static final PacketDelay DELAY = new PacketDelay(2);
    /** The kernel's default for SSDs. A loop device may have megabytes. */
    private static final String READ_AHEAD_KIB = "128";
    private static final String ENTER = """
            echo $$ > "$1/cgroup.procs"
            export LD_PRELOAD="$2 ${LD_PRELOAD-}" SYNC_DELAY_FILE=$3
            exec "${@:4}"
            """;

    /** The number of nodes, and the number and size of each one's volumes. */
    public record Sizes(int nodes, int volumesPerNode, int volumeGib) {}

    private final CloudProfile profile;
    private final Sizes sizes;
    private final Namespaces namespaces;
    private final LoopImages images;
    private final Path syncLibrary;
    private final Path syncDelay;
    private final List<Path> groups = new ArrayList<>();

    private CloudMachines(CloudProfile profile, Sizes sizes, Namespaces namespaces, LoopImages images,
            Path directory) {
        this.profile = profile;
        this.sizes = sizes;
        this.namespaces = namespaces;
        this.images = images;
        syncLibrary = directory.resolve("slow-sync.so");
        syncDelay = directory.resolve("sync-delay-ms");
    }

    /**
     * Creates the machines in the first namespaces, with their volumes below a directory.
     *
     * @param removal gets what thaws the volumes, kills the nodes and removes the machines, also after a failure
     * @throws IOException if this machine does not support the profile, with the reason
     */
    public static CloudMachines create(CloudProfile profile, Sizes sizes, Namespaces namespaces,
            Path directory,
            Removal removal) throws IOException {
        try {
            Path home = directory.toAbsolutePath();
            CloudMachines machines = new CloudMachines(profile, sizes, namespaces,
                    LoopImages.onDisk(home, sizes.nodes() * sizes.volumesPerNode(), sizes.volumeGib(),
                            removal),
                    home);
            machines.limit(removal);
            machines.delaySyncs();
            for (int node = 1; node <= sizes.nodes() && profile.roundTripMs() > 0; node++)
                machines.delayPacketsTo(node);
            return machines;
        } catch (IOException e) {
            throw new IOException(
                    "The profile cloud needs root, loop devices, ext4, writable cgroups, cc, perl and the "
                            + "target NFQUEUE of iptables: " + e.getMessage(),
                    e);
        }
    }

    private void limit(Removal removal) throws IOException {
        ControlGroups version = ControlGroups.ofThisMachine();
        for (int node = 1; node <= sizes.nodes(); node++) {
            groups.add(version.create(profile, removal));
            for (int volume = 0; volume < sizes.volumesPerNode(); volume++) {
                String device = images.device(index(node, volume));
                version.limitVolume(groups.getLast(), device, profile, removal);
                Path readAhead = Path.of("/sys/class/bdi", device, "read_ahead_kb");
                removal.add(List.of("echo " + Files.readString(readAhead).strip() + " > " + readAhead));
                Files.writeString(readAhead, READ_AHEAD_KIB);
            }
        }
        removal.add(images.thawing());
    }

    private void delaySyncs() throws IOException {
        Path source = syncLibrary.resolveSibling("slow-sync.c");
        try (InputStream text = Objects
                .requireNonNull(CloudMachines.class.getResourceAsStream("slow-sync.c"))) {
            Files.copy(text, source);
        }
        SystemCommand
                .require(List.of("cc", "-shared", "-fPIC", "-o", syncLibrary.toString(), source.toString()));
        setFsyncMs(profile.fsyncMs());
    }

    /** The delaying process has a high priority, since a real network does not slow down with the machine. */
    private void delayPacketsTo(int node) throws IOException {
        SystemCommand.require(namespaces.inside(node,
                Stream.concat(Stream.of("nice", "-n", "-15"),
                        DELAY.start(profile.roundTripMs() / 2.0).stream()).toList()));
        String others = IntStream.rangeClosed(1, sizes.nodes()).filter(each -> each != node)
                .mapToObj(this::address)
                .collect(Collectors.joining(","));
        SystemCommand.require(namespaces.inside(node,
                List.of("bash", "-c", "iptables -w -t mangle -A INPUT -s " + others + " " + DELAY.target())));
    }

    /** Changes the time that is added to each sync of all nodes, also of running ones. */
    public void setFsyncMs(int ms) throws IOException {
        Path next = Files.writeString(syncDelay.resolveSibling("sync-delay-ms.next"), Integer.toString(ms));
        Files.move(next, syncDelay, StandardCopyOption.ATOMIC_MOVE);
    }

    public CloudProfile profile() {
        return profile;
    }

    /** The volumes of all nodes, by their {@link #index}. */
    public LoopImages images() {
        return images;
    }

    /** Returns the index of one of a node's volumes, which are numbered from 0. */
    public int index(int node, int volume) {
        return volume * sizes.nodes() + node - 1;
    }

    @Override
    public String address(int node) {
        return namespaces.address(node);
    }

    @Override
    public List<String> inside(int node, List<String> command) {
        return namespaces.inside(node, limited(node, command));
    }

    /**
     * Returns the command that runs {@code command} with a node's memory and syncs. Tidemark's launcher fits the heap
     * to the memory; the fixed heap of Kafka's launcher is replaced by half of the memory.
     */
    public List<String> limited(int node, List<String> command) {
        return Stream.concat(
                Stream.of("bash", "-euc", ENTER, "bash", groups.get(node - 1).toString(),
                        syncLibrary.toString(), syncDelay.toString()),
                command.stream()
                        .map(word -> word.matches("-Xm[sx]1G")
                                ? word.replace("1G", profile.memoryMib() / 2 + "m") : word))
                .toList();
    }
}
