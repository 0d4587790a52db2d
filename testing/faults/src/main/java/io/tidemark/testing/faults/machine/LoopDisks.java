package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.LoopImages;
import io.tidemark.testing.cluster.LoopImages.VolumeType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** A file system on a loop device for each node. A failed one answers every operation with an I/O error. */
final class LoopDisks extends NodeDisks {
    private final LoopImages images;
    /** Has a node once for each stall of its disk that has not been resumed. */
    private final List<Integer> stalls = new ArrayList<>();
    private final Set<Integer> frozen = new HashSet<>();
    /** The disks that wait for a restart. They must not be frozen, since an unmounted one could not be thawed. */
    private final Set<Integer> broken = new HashSet<>();

    LoopDisks(Hosts hosts, LoopImages images) {
        super(hosts);
        this.images = images;
    }

    /** @throws IOException if this machine does not support it, with the reason */
    static LoopDisks create(Hosts hosts, Path directory, int nodes, VolumeType type) throws IOException {
        List<String> whyNot = new ArrayList<>();
        LoopImages images = LoopImages.make(directory, type, nodes, MEGABYTES, whyNot);
        if (whyNot.isEmpty())
            return new LoopDisks(hosts, images);
        images.close();
        throw new IOException("Faults of disks need root, loop devices, perl and mkfs."
                + type.name().toLowerCase(Locale.ROOT) + ": " + whyNot.getFirst());
    }

    @Override
    Path directory(int node) {
        return images.directory(node - 1);
    }

    @Override
    public synchronized void fail(int node, List<Long> pids) {
        thaw(node);
        broken.add(node);
        images.fail(node - 1);
    }

    @Override
    public synchronized void cutPower(List<Integer> nodes, List<Long> pids) {
        nodes.forEach(this::thaw);
        broken.addAll(nodes);
        images.cutPower(nodes.stream().map(node -> node - 1).toList(), pids);
    }

    @Override
    public synchronized void restart(int node) {
        thaw(node);
        images.restart(node - 1);
        broken.remove(node);
    }

    @Override
    public synchronized void stall(List<Integer> nodes) throws IOException {
        List<Integer> working = nodes.stream()
                .filter(node -> !frozen.contains(node) && !broken.contains(node)).toList();
        stalls.addAll(nodes);
        frozen.addAll(working);
        try {
            images.freeze(working.stream().map(node -> node - 1).toList());
        } catch (IOException e) {
            resume(nodes);
            throw e;
        }
    }

    @Override
    public synchronized void resume(List<Integer> nodes) {
        for (Integer node : nodes) {
            stalls.remove(/* element */ node);
            if (!stalls.contains(node))
                thaw(node);
        }
    }

    private void thaw(int node) {
        if (frozen.remove(node))
            images.thaw(node - 1);
    }

    /** Returns the commands that remove the disks; the nodes must have ended. */
    List<String> removal() {
        return images.removal();
    }
}
