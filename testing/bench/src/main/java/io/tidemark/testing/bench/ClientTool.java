package io.tidemark.testing.bench;

import io.tidemark.testing.bench.load.Payloads;
import io.tidemark.testing.cluster.ChosenServers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs tools of Apache Kafka 4.4.0 in a separate JVM. One JVM runs several tools in turn, so that the measurements do
 * not include their compilation. The caller has to check a tool's output for success: some tools print their figures
 * and then fail while they clean up.
 */
public final class ClientTool implements AutoCloseable {
    /** The collector that takes the least processor time, since the nodes share the processor with the client. */
    private static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", "-XX:+UseParallelGC",
            "-Djava.awt.headless=true");

    private static final Pattern SENT = Pattern.compile("records/sec \\(([0-9.]+) MB/sec\\).* ms 99\\.9th");

    /** The only line of the table: ten columns, of which the last two are MB and records per second while fetching. */
    private static final Pattern READ = Pattern
            .compile("(?m)^[0-9-]+ [0-9:]+(?:, [^,]+){7}, ([0-9.]+), [0-9.]+$");
    private static final String READ_PATIENCE_MS = "60000";
    private static final double MIB = 1.048576;

    private final Process process;
    private final Writer commands;
    private final BufferedReader output;

    private ClientTool(Process process) {
        this.process = process;
        commands = process.outputWriter(StandardCharsets.UTF_8);
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Starts the JVM. */
    public static ClientTool start() throws IOException, URISyntaxException {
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

    /**
     * Writes records as fast as Kafka's producer can, with acks=all, and returns the throughput in MB/s.
     *
     * @param payloads a file of {@link Payloads}
     * @param settings a properties file for the client
     */
    public double produce(String bootstrapServers, String topic, int records, Path payloads, Path settings,
            String compression) throws IOException {
        return mbPerS(SENT, run("ProducerPerformance", "--topic", topic, "--num-records",
                Integer.toString(records), "--payload-file", payloads.toString(), "--throughput", "-1",
                "--bootstrap-server", bootstrapServers, "--command-config", settings.toString(),
                "--command-property", "acks=all", "compression.type=" + compression));
    }

    /** Reads records from the beginning of a topic with Kafka's consumer, and returns the throughput in MB/s. */
    double consume(String bootstrapServers, String topic, int records, Path settings) throws IOException {
        return mbPerS(READ, run("ConsumerPerformance", "--bootstrap-server", bootstrapServers,
                "--command-config", settings.toString(), "--topic", topic, "--num-records",
                Integer.toString(records), "--timeout", READ_PATIENCE_MS));
    }

    private static double mbPerS(Pattern pattern, String printed) throws IOException {
        Matcher matcher = pattern.matcher(printed);
        if (!matcher.find())
            throw new IOException("A client did not print its throughput: " + printed);
        return Double.parseDouble(matcher.group(1)) * MIB;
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
