package io.tidemark.testing.cluster.cloud;

import io.tidemark.testing.cluster.Removal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Limits memory and volumes with either version of Linux's control groups. */
enum ControlGroups {
    /**
     * The kernel's flusher threads belong to the root group, and a group has no limit of dirty pages. So both limits
     * are set for the device. They would outlast it, and are reset before it is detached.
     */
    V1("memory.limit_in_bytes") {
        // A new group is below that of this process, whose limits then still apply.
        @Override
        Path parent() throws IOException {
            String own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                    .map(line -> line.split(":", 3))
                    .filter(fields -> fields[1].equals("memory")).map(fields -> fields[2]).findFirst()
                    .orElse("");
            return ROOT.resolve("memory" + own);
        }

        @Override
        void limitVolume(Path group, String device, CloudProfile profile, Removal removal)
                throws IOException {
            Path writeBack = Path.of("/sys/class/bdi", device);
            if (!Files.exists(writeBack.resolve("max_bytes")))
                throw new IOException("with version 1 of cgroups, a limit of dirty pages needs Linux 6.2");
            for (String limit : List.of("read_bps", "write_bps", "read_iops", "write_iops")) {
                Path file = ROOT.resolve("blkio/blkio.throttle." + limit + "_device");
                removal.add(List.of("echo '" + device + " 0' > " + file));
                Files.writeString(file, device + " "
                        + (limit.endsWith("bps") ? profile.bytesPerS() : profile.operationsPerS()));
            }
            removal.add(List.of("echo 100 > " + writeBack.resolve("max_ratio"),
                    "echo 0 > " + writeBack.resolve("strict_limit")));
            Files.writeString(writeBack.resolve("max_bytes"), Long.toString((long) dirtyMib(profile) << 20));
            Files.writeString(writeBack.resolve("strict_limit"), "1");
        }

        // The kernel's default is a fifth of what processes leave free, and a node takes about half.
        @Override
        int dirtyMib(CloudProfile profile) {
            return profile.memoryMib() / 10;
        }
    },
    /** The kernel charges write-back to the group of the pages, and limits dirty pages by the group's memory. */
    V2("memory.max") {
        // Except for the root, a group with processes cannot have children with limits.
        @Override
        Path parent() throws IOException {
            Path enabled = ROOT.resolve("cgroup.subtree_control");
            if (!List.of(Files.readString(enabled).strip().split(" ")).containsAll(List.of("io", "memory")))
                throw new IOException("the controllers io and memory are not both enabled in " + enabled);
            return ROOT;
        }

        @Override
        void limitVolume(Path group, String device, CloudProfile profile, Removal removal)
                throws IOException {
            Files.writeString(group.resolve("io.max"), "%1$s rbps=%2$d wbps=%2$d riops=%3$d wiops=%3$d"
                    .formatted(device, profile.bytesPerS(), profile.operationsPerS()));
        }

        // Allows for twice the default of {@code vm.dirty_ratio}.
        @Override
        int dirtyMib(CloudProfile profile) {
            return profile.memoryMib() * 2 / 5;
        }
    };

    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final String memoryLimit;

    ControlGroups(String memoryLimit) {
        this.memoryLimit = memoryLimit;
    }

    static ControlGroups ofThisMachine() {
        return Files.exists(ROOT.resolve("cgroup.controllers")) ? V2 : V1;
    }

    /** Creates a group with the memory of a node, and returns its directory. Its removal kills its processes. */
    Path create(CloudProfile profile, Removal removal) throws IOException {
        Path group = Files.createTempDirectory(parent(), "tidemark-");
        // A killed process stays in its group until its last I/O has ended.
        removal.add(List.of(
                "for _ in {1..100}; do xargs -r kill -9 < '%1$s/cgroup.procs'; rmdir '%1$s' && break; sleep 0.1; done"
                        .formatted(group)));
        Files.writeString(group.resolve(memoryLimit), Long.toString(profile.memoryBytes()));
        return group;
    }

    abstract Path parent() throws IOException;

    /** Limits a device that only the processes of {@code group} use. */
    abstract void limitVolume(Path group, String device, CloudProfile profile, Removal removal)
            throws IOException;

    /** The most that a process can write ahead of a volume before the kernel blocks it. */
    abstract int dirtyMib(CloudProfile profile);
}
