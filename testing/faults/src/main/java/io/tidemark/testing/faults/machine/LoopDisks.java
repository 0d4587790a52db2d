package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.LoopImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An ext4 file system on a loop device for each node. A failed one answers every operation with an I/O error. */
final class LoopDisks extends NodeDisks {
    private final LoopImages images;

    private LoopDisks(Hosts hosts, LoopImages images) {
        super(hosts);
        this.images = images;
    }

    /** @throws IOException if this machine does not support it, with the reason */
    static LoopDisks create(Hosts hosts, Path directory, int nodes) throws IOException {
        List<String> whyNot = new ArrayList<>();
        LoopImages images = LoopImages.make(directory, nodes, MEGABYTES, whyNot);
        if (whyNot.isEmpty())
            return new LoopDisks(hosts, images);
        images.close();
        throw new IOException("Faults of disks need root, loop devices, ext4 and perl: " + whyNot.getFirst());
    }

    @Override
    Path directory(int node) {
        return images.directory(node - 1);
    }

    @Override
    public void fail(int node, List<Long> pids) {
        images.fail(node - 1);
    }

    @Override
    public void cutPower(List<Integer> nodes, List<Long> pids) {
        images.cutPower(nodes.stream().map(node -> node - 1).toList(), pids);
    }

    @Override
    public void restart(int node) {
        images.restart(node - 1);
    }

    /** Returns the commands that remove the disks; the nodes must have ended. */
    List<String> removal() {
        return images.removal();
    }
}
