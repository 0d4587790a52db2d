package io.tidemark.testing.cluster;

import java.nio.file.Path;
import java.util.List;

/** Flags for the JVMs that tests start. These run for about a minute, so compiling is much of their CPU time. */
public final class ShortLivedJvm {
    /** The build sets this for tests. Campaigns, benchmarks and fault runs have all compilers. */
    public static final boolean IS_C1_ONLY = Integer.getInteger("tidemark.compiler", 4) == 1;

    /** C2 costs more than it saves, and so does C1 for the methods that only run during the start. */
    private static final List<String> C1 = List.of("-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=3");

    private ShortLivedJvm() {}

    /** The flags for a node of the distribution, as its launcher takes them in {@code TIDEMARK_OPTS}. */
    public static String nodeOptions() {
        return IS_C1_ONLY ? String.join(" ", C1) : "";
    }

    /** The same for a node of the image, whose class cache would make it compile what a node under load runs. */
    public static String containerOptions() {
        return IS_C1_ONLY ? nodeOptions() + " -XX:-AOTReplayTraining" : "";
    }

    /** Starts a command line for a program of Apache Kafka, whose released classes need no verification. */
    public static Command kafkaProgram(Path directory) {
        return Command.in(directory, Path.of(System.getProperty("java.home"), "bin", "java").toString())
                .with(C1).with("-XX:+UseSerialGC", "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote");
    }
}
