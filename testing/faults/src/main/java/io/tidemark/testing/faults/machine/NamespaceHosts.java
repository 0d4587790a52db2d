package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.PhaseReport;
import io.tidemark.testing.cluster.Removal;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.cloud.CloudMachines;
import io.tidemark.testing.cluster.cloud.CloudProfile;
import io.tidemark.testing.cluster.cloud.ProfileCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A network namespace of this machine for each machine. They share its files. */
final class NamespaceHosts implements Hosts {
    private static final int CLOUD_VOLUME_GIB = 8;

    private final Path directory;
    private final int nodes;
    private final VolumeType volumeType;
    private final Namespaces namespaces;
    private final Removal removal;
    private @Nullable CloudMachines cloud;
    private @Nullable String limits;

    private NamespaceHosts(Path directory, int nodes, VolumeType volumeType, Namespaces namespaces,
            Removal removal) {
        this.directory = directory;
        this.nodes = nodes;
        this.volumeType = volumeType;
        this.namespaces = namespaces;
        this.removal = removal;
    }

    /** @throws IOException if this machine does not support namespaces, with the reason */
    static NamespaceHosts create(Path directory, int nodes, int machines, VolumeType volumeType)
            throws IOException {
        PhaseReport.STDERR.begin("creating " + machines + " network namespaces");
        Removal removal = Removal.start();
        try {
            removal.add(List.of("rm -rf '" + directory + "'/{data-*,store}"));
            Namespaces namespaces = Namespaces.make(machines);
            removal.add(namespaces.removal());
            return new NamespaceHosts(directory, nodes, volumeType, namespaces, removal);
        } catch (IOException e) {
            removal.close();
            throw e;
        }
    }

    /** Applies a profile to the nodes' machines and checks it; removes all machines if that fails. */
    NamespaceHosts limitTo(CloudProfile profile) throws IOException {
        PhaseReport.STDERR.begin("applying and measuring the limits of the profile");
        try {
            cloud = CloudMachines.create(profile, new CloudMachines.Sizes(nodes, 1, CLOUD_VOLUME_GIB),
                    namespaces, directory, removal);
            limits = new ProfileCheck(cloud).run();
            return this;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public List<String> limited(int node, List<String> command) {
        return cloud == null ? command : cloud.limited(node, command);
    }

    @Override
    public Optional<String> limits() {
        return Optional.ofNullable(limits);
    }

    @Override
    public String address(int machine) {
        return namespaces.address(machine);
    }

    @Override
    public ServerProcess start(int machine, List<String> command, Map<String, String> environment,
            Path output) throws IOException {
        return namespaces.start(machine, command, environment, output);
    }

    @Override
    public CommandResult run(int machine, List<String> command) throws IOException {
        return CommandResult.ofLocal(namespaces.inside(machine, command));
    }

    @Override
    public Path shared() {
        return directory;
    }

    @Override
    public Path install(Path distribution) {
        return distribution;
    }

    @Override
    public void upload(int machine, Path file) {
        // The machines see it already.
    }

    @Override
    public void download(int machine, Path source, Path target) throws IOException {
        DirectoryTree.copy(source, target);
    }

    @Override
    public InetSocketAddress httpFromOutside(int node) {
        return new InetSocketAddress(address(node), HTTP_PORT);
    }

    @Override
    public InetSocketAddress fromOutside(int node, InetSocketAddress inside) {
        return inside;
    }

    @Override
    public NodeDisks createDisks() throws IOException {
        if (cloud != null)
            return new LoopDisks(this, cloud.images());
        LoopDisks disks = LoopDisks.create(this, directory, nodes, volumeType);
        // A file system stays busy until the processes in the namespaces have ended.
        removal.add(disks.removal());
        removal.add(namespaces.removal());
        return disks;
    }

    @Override
    public void close() throws IOException {
        removal.close();
    }
}
