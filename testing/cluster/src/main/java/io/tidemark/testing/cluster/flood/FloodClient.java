package io.tidemark.testing.cluster.flood;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.install.ClientInstallations;
import io.tidemark.testing.cluster.install.NotInstalled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The libraries that have a program for floods; {@code testing/system/src/test/clients/README.md} specifies it. */
public enum FloodClient {
    LIBRDKAFKA, KAFKAJS, KAFKA_PYTHON, JAVA;

    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../..")).toAbsolutePath();
    private static final Path SOURCES = ROOT.resolve("testing/system/src/test/clients");
    private static final Path FOLDER = ROOT.resolve("deploy/target/clients");

    /**
     * Installs the library if necessary, and returns the command of its program.
     *
     * @throws IOException if it cannot be installed, with the reason
     */
    public Command program() throws IOException, InterruptedException {
        ClientInstallations installations = new ClientInstallations(Files.createDirectories(FOLDER));
        try {
            return switch (this) {
                case LIBRDKAFKA -> librdkafka("flood.py").with("librdkafka");
                // Without the second package it computes checksums in Python, at a few MB/s.
                case KAFKA_PYTHON -> python(installations, "kafka-python", "python3-kafka", "python3-crc32c");
                case KAFKAJS -> Command.in(installations.npm("npm", SOURCES.resolve("node")), "node",
                        "kafkajs-flood.mjs");
                case JAVA -> java();
            };
        } catch (NotInstalled reason) {
            throw new IOException(reason.getMessage(), reason);
        }
    }

    /** Installs librdkafka if necessary, and returns the command of a Python program that uses it. */
    public static Command librdkafka(String program) throws IOException, InterruptedException, NotInstalled {
        return new ClientInstallations(Files.createDirectories(FOLDER))
                .debian("librdkafka", List.of("python3-confluent-kafka"))
                .python(SOURCES.resolve("python").resolve(program));
    }

    private static Command python(ClientInstallations installations, String library, String... packages)
            throws IOException, InterruptedException, NotInstalled {
        return installations.debian(library, List.of(packages)).python(SOURCES.resolve("python/flood.py"))
                .with(library);
    }

    /** The heap has room for the default buffers of 64 producers. */
    private static Command java() {
        return Command.in(Path.of("").toAbsolutePath(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms1g", "-Xmx4g",
                "-XX:+UseParallelGC", "-cp",
                System.getProperty("java.class.path"), JavaFloodMain.class.getName());
    }
}
