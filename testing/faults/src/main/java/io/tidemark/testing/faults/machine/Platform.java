package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.cloud.CloudProfile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;

/** What the machines of a run are made of. */
public enum Platform {
    /** Containers that Testcontainers starts. They need nothing but a Docker engine. */
    CONTAINERS,
    /** Network namespaces of this machine. They need root, {@code ip}, {@code nsenter} and {@code iptables}. */
    NAMESPACES,
    /** Namespaces whose nodes have the slow volumes, the network and the memory of a {@code CloudProfile}. */
    CLOUD;

    /** The cause and the remedy if containers are not available. */
    public static final String NO_ENGINE = "No Docker engine answers: start one, check that you may use its socket, or set DOCKER_HOST";

    /** Returns containers if an engine answers, and namespaces otherwise. */
    public static Platform available() {
        return DockerClientFactory.instance().isDockerAvailable() ? CONTAINERS : NAMESPACES;
    }

    /** Returns why this platform never has something, whatever the kernel supports. */
    public Optional<String> lacks(Equipment equipment) {
        if (this == CONTAINERS && equipment == Equipment.POWER_SWITCH)
            return Optional.of("A power failure needs loop devices, which only --namespaces uses");
        if (this == CONTAINERS && equipment == Equipment.DISK_FREEZE)
            return Optional.of("A stall needs loop devices, which only --namespaces uses");
        if (this != CONTAINERS && equipment == Equipment.STORE_SWITCH)
            return Optional.of("A failing object store needs containers");
        return Optional.empty();
    }

    /** The option of the command line that selects it. */
    public String option() {
        return (this == CLOUD ? "--profile " : "--") + name().toLowerCase(Locale.ROOT);
    }

    Hosts create(Path directory, int nodes, int machines, boolean hasDisks, VolumeType volumeType)
            throws IOException {
        return switch (this) {
            case CONTAINERS -> ContainerHosts.create(nodes, machines, hasDisks);
            case NAMESPACES -> NamespaceHosts.create(directory, nodes, machines, volumeType);
            case CLOUD ->
                NamespaceHosts.create(directory, nodes, machines, volumeType).limitTo(CloudProfile.chosen());
        };
    }
}
