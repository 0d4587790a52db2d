package io.tidemark.testing.cluster;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Records the coverage of nodes for {@code scripts/test --coverage}. JaCoCo writes its data when the JVM exits, but tests
 * kill most of their nodes. So this class is a second agent in each node, which saves the data periodically.
 */
public final class NodeCoverage {
    private static final String DIRECTORY = System.getProperty("tidemark.coverage", "");
    private static final int SAVE_INTERVAL_MS = 250;

    static final boolean IS_ENABLED = !DIRECTORY.isEmpty();

    private NodeCoverage() {}

    /** Returns the flags that add both agents to a JVM. */
    static String jvmFlags() throws URISyntaxException {
        Path ownJar = Path.of(NodeCoverage.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return "-javaagent:%1$s/jacoco-agent.jar=includes=io.tidemark.*,jmx=true,destfile=%1$s/exits.exec -javaagent:%2$s=%1$s"
                .formatted(DIRECTORY, ownJar);
    }

    /** The entry point in the node's JVM. */
    public static void premain(String directory) {
        Path file = Path.of(directory, "node-" + UUID.randomUUID() + ".exec");
        Thread.ofPlatform().name("coverage").daemon().start(() -> savePeriodically(file));
    }

    private static void savePeriodically(Path file) {
        Path partial = Path.of(file + ".partial");
        try {
            while (true) {
                Pause.ms(SAVE_INTERVAL_MS);
                Files.move(Files.write(partial, executionData()), file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException | JMException | InterruptedException e) {
            throw new IllegalStateException("Failed to save the coverage to " + file, e);
        }
    }

    private static byte[] executionData() throws JMException {
        return (byte[]) ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("org.jacoco:type=Runtime"),
                "getExecutionData", new Object[] {false}, new String[] {"boolean"});
    }
}
