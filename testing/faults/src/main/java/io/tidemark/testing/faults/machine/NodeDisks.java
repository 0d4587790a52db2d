package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A file system for each node, which can become full, fail, or lose power. */
public final class NodeDisks {
    private static final int MEGABYTES = 1_024;
    private static final String BALLAST = "ballast-";

    /** Smaller pieces of free space than a block do not exist. */
    private static final long BLOCK_BYTES = 4_096;

    private final LoopImages images;

    private NodeDisks(LoopImages images) {
        this.images = images;
    }

    /** @throws IOException if this machine does not support it, with a sentence that says why */
    static NodeDisks create(Path directory, int nodes) throws IOException {
        List<String> whyNot = new ArrayList<>();
        LoopImages images = LoopImages.make(directory, nodes, MEGABYTES, whyNot);
        if (whyNot.isEmpty())
            return new NodeDisks(images);
        images.close();
        throw new IOException("Faults of disks need root, loop devices, ext4 and perl: " + whyNot.getFirst());
    }

    Path directory(int node) {
        return images.directory(node - 1);
    }

    /** Leaves no free space at all. */
    public void fill(int node) {
        long free = directory(node).toFile().getUsableSpace();
        int file = 0;
        for (long size = free; size >= BLOCK_BYTES; size /= 2) {
            // A node may write or delete files meanwhile, and the file system needs some blocks itself.
            while (SystemCommand.failureOf(List.of("fallocate", "-l", String.valueOf(size),
                    directory(node).resolve(BALLAST + file).toString())) == null)
                file++;
        }
    }

    /** Frees the space that {@link #fill} has taken. */
    public void clear(int node) {
        try (var files = Files.newDirectoryStream(directory(node), BALLAST + "*")) {
            for (Path each : files)
                Files.delete(each);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets all operations fail with an I/O error; nothing written before is lost. */
    public void fail(int node) {
        images.fail(node - 1);
    }

    /** Lets disks lose power at the same moment, and what was not synced is lost; suspends the nodes' processes. */
    public void cutPower(List<Integer> nodes, List<Long> pids) {
        images.cutPower(nodes.stream().map(node -> node - 1).toList(), pids);
    }

    /** Mounts a disk again after {@link #fail} or {@link #cutPower}; the node must have ended. */
    public void restart(int node) {
        images.restart(node - 1);
    }

    /** Returns the commands that remove the disks; the nodes must have ended. */
    List<String> removal() {
        return images.removal();
    }
}
