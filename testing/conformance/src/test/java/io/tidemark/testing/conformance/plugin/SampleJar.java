package io.tidemark.testing.conformance.plugin;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.DirectoryTree;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.NodeHosts;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Installs the sample plug-ins, which need only kafka-clients, as a jar. */
public final class SampleJar {
    private static final List<Class<?>> CLASSES = List.of(SampleAuthorizer.class, SamplePolicy.class,
            SampleQuotas.class,
            SampleSecrets.class, TeamPrincipals.class, TeamPrincipals.TeamPrincipal.class);

    private SampleJar() {}

    /** Writes the jar, with an invalid copy of a class that a node must take from its own libraries. */
    static Path write(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("sample plug-ins.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new JarEntry("io/netty/buffer/ByteBuf.class"));
            for (Class<?> each : CLASSES) {
                String name = each.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream bytes = Objects.requireNonNull(each.getResourceAsStream("/" + name))) {
                    bytes.transferTo(jar);
                }
            }
        }
        return file;
    }

    /** Creates a cluster of one node that has the jar in CLASSPATH. */
    public static TidemarkCluster onClassPath(Path directory, String settings) throws IOException {
        String variable = "CLASSPATH=:" + write(directory);
        return cluster(directory, settings,
                command -> Stream.concat(Stream.of("env", variable), command.stream()));
    }

    /** Creates a cluster of one node in a copy of the installation, which has the jar in its directory for plug-ins. */
    static TidemarkCluster installed(Path directory, String settings) throws IOException {
        Path home = directory.resolve("installation");
        write(home.resolve("plugins"));
        DirectoryTree.copy(ChosenServers.INSTALLATION.resolve("bin"), home.resolve("bin"));
        for (String shared : List.of("lib", "config"))
            Files.createSymbolicLink(home.resolve(shared),
                    ChosenServers.INSTALLATION.resolve(shared).toAbsolutePath());
        return cluster(directory, settings,
                command -> Stream.concat(Stream.of(home.resolve("bin/tidemark").toString()),
                        command.stream().skip(1)));
    }

    private static TidemarkCluster cluster(Path directory, String settings,
            Function<List<String>, Stream<String>> launch) throws IOException {
        return TidemarkCluster.create(directory, _ -> directory.resolve("data"),
                ChosenServers.script("tidemark"), 1,
                _ -> TidemarkCluster.PATIENT + settings, new NodeHosts() {
                    @Override
                    public String address(int node) {
                        return LOOPBACK.address(node);
                    }

                    @Override
                    public List<String> inside(int node, List<String> command) {
                        return launch.apply(command).toList();
                    }
                });
    }

    /** Creates one node of Kafka that has the jar among its own. */
    static ServerCluster withKafka(Path directory, String settings) throws Exception {
        Path jars = directory.resolve("libs");
        write(jars);
        for (Path each : Command.entries(ChosenServers.KAFKA_JARS))
            Files.createSymbolicLink(jars.resolve(each.getFileName()), each.toAbsolutePath());
        return KafkaCluster.format(directory, jars, 1, settings);
    }
}
