package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.ChosenServers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs tools of Apache Kafka 4.4.0 in a separate JVM. One JVM runs several tools in turn, so that the measurements do
 * not include their compilation. The caller has to check a tool's output for success: some tools print their figures
 * and then fail while they clean up.
 */
final class ClientTool implements AutoCloseable {
    /** The collector that takes the least processor time, since the nodes share the processor with the client. */
    private static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseParallelGC",
            "-Djava.awt.headless=true");

    private final Process process;
    private final Writer commands;
    private final BufferedReader output;

    private ClientTool(Process process) {
        this.process = process;
        commands = process.outputWriter(StandardCharsets.UTF_8);
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Starts the JVM. */
    static ClientTool start() throws IOException, URISyntaxException {
        Path here = Path.of(ClientToolMain.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(List.of("-cp", ChosenServers.KAFKA_JARS + "/*:" + here,
                ClientToolMain.class.getName()));
        return new ClientTool(new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    /** Runs a tool, such as {@code ProducerPerformance}, and returns its output. */
    String run(String tool, String... arguments) throws IOException {
        commands.write(tool + ClientToolMain.SEPARATOR + String.join(ClientToolMain.SEPARATOR, arguments)
                + "\n");
        commands.flush();
        StringBuilder all = new StringBuilder();
        for (String line = output.readLine(); line != null && !line.equals(ClientToolMain.END); line = output
                .readLine())
            all.append(line).append('\n');
        return all.toString();
    }

    /** Runs one tool in a JVM of its own. */
    static String once(String tool, String... arguments) throws IOException, URISyntaxException {
        try (ClientTool client = start()) {
            return client.run(tool, arguments);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
