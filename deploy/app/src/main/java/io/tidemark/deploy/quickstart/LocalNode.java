package io.tidemark.deploy.quickstart;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A local node that is both broker and controller: a directory, and a process of the distribution that runs in it.
 * Owned by the command's thread, except that {@link #kill} may be called on any thread, and {@link #killForGood} once.
 */
final class LocalNode {
    /** A part of the line that a node prints once it serves clients. */
    private static final String SERVES = " serves ";
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(5);

    private final int id;
    private final int clientPort;
    private final Path directory;
    private final Path launcher;
    /** Held while a process is being started, and permanently after {@link #killForGood}. */
    private final Semaphore mayStart = new Semaphore(1);
    private volatile @Nullable Process process;
    private long startsBefore;
    private String metricsAddress = "";
    private String registryUrl = "";

    LocalNode(int id, int clientPort, Path directory, Path launcher) {
        this.id = id;
        this.clientPort = clientPort;
        this.directory = directory;
        this.launcher = launcher;
    }

    int id() {
        return id;
    }

    /** The address for clients. */
    String address() {
        return "127.0.0.1:" + clientPort;
    }

    private Path properties() {
        return directory.resolve("server.properties");
    }

    private Path output() {
        return directory.resolve("node.out");
    }

    /** The id of its process, which must have been started. */
    long pid() {
        return started().pid();
    }

    private Process started() {
        Process running = process;
        if (running == null)
            throw new IllegalStateException("node " + id + " was not started");
        return running;
    }

    /** Writes the configuration of a node without security. */
    void configure(int controllerPort, String voters) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(properties(), """
                process.roles=broker,controller
                node.id=%d
                listeners=PLAINTEXT://%s,CONTROLLER://127.0.0.1:%d
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                controller.quorum.voters=%s
                log.dirs=%s
                """.formatted(id, address(), controllerPort, voters, directory.resolve("data")));
        complete();
    }

    /** Completes the configuration by a port for metrics. */
    void serveMetrics(int port) throws IOException {
        metricsAddress = "127.0.0.1:" + port;
        Files.writeString(properties(), "metrics.listener=" + metricsAddress + "\n",
                StandardOpenOption.APPEND);
    }

    /** Uses the port for metrics that a configuration has. */
    void readMetricsAddress() throws CommandException {
        metricsAddress = PropertiesFile.read(properties()).getOrDefault("metrics.listener", "");
    }

    /** The address for Prometheus; empty if the node has no port for metrics. */
    String metricsAddress() {
        return metricsAddress;
    }

    /** Sets or replaces the address of the schema registry in the configuration. */
    void serveRegistry(boolean hasTls, int port) throws IOException {
        registryUrl = (hasTls ? "https" : "http") + "://127.0.0.1:" + port;
        String line = "http.listener=" + registryUrl + "\n";
        String text = Files.readString(properties()).replaceFirst("(?m)^http\\.listener=.*\n", line);
        Files.writeString(properties(), text.contains(line) ? text : text + line);
    }

    String registryUrl() {
        return registryUrl;
    }

    /** Completes a configuration that exists. */
    void complete() throws IOException {
        Files.createDirectories(directory.resolve("tmp"));
        Files.writeString(properties(), "group.initial.rebalance.delay.ms=0\n", StandardOpenOption.APPEND);
        Files.writeString(output(), "");
    }

    /** Starts the process, also again after a kill. {@link #awaitServing} waits until it serves. */
    void start() throws CommandException, IOException {
        startsBefore = countStarts();
        ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "node", properties().toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()));
        builder.environment().remove("TIDEMARK_KAFKA_LOG_LEVEL"); // A node's log is for the file, not the terminal.
        // Libraries unpack files into the temporary directory, and a killed process leaves them; here they are deleted
        // later.
        builder.environment().merge("TIDEMARK_OPTS", "-Djava.io.tmpdir=tmp",
                (given, ours) -> given + " " + ours);
        if (!mayStart.tryAcquire())
            throw new CommandException("Node " + id + " was killed permanently");
        try {
            process = builder.start();
        } finally {
            mayStart.release();
        }
    }

    void awaitServing(TimeLimit timeLimit) throws CommandException, InterruptedException {
        timeLimit.await("node " + id + " serves", SERVES_WITHIN, () -> {
            if (!started().isAlive())
                throw new CommandException("Node %d exited with code %d before it was ready. %s"
                        .formatted(id, started().exitValue(), lastErrors()));
            return countStarts() > startsBefore;
        });
    }

    private long countStarts() {
        return outputLines(line -> line.contains(SERVES)).size();
    }

    /** The last error lines of its output, as one text. */
    String lastErrors() {
        List<String> all = outputLines(line -> line.contains(" ERROR ") || line.startsWith("tidemark"));
        return all.isEmpty() ? "It logged no error"
                : "It logged: " + String.join(" ", all.subList(Math.max(0, all.size() - 3), all.size()));
    }

    private List<String> outputLines(Predicate<String> wanted) {
        try (Stream<String> lines = Files.lines(output())) {
            return lines.filter(wanted).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isAlive() {
        Process running = process;
        return running != null && running.isAlive();
    }

    /** Sends SIGKILL. */
    void kill() {
        Process running = process;
        if (running != null)
            running.destroyForcibly();
    }

    /** Sends SIGKILL, also to a process that is just being started; the node cannot be started again. */
    void killForGood() {
        mayStart.acquireUninterruptibly();
        kill();
    }

    /** Sends SIGTERM: the node stops cleanly. */
    void stop() {
        Process running = process;
        if (running != null)
            running.destroy();
    }

    /** Waits until its process has ended, if there is one; kills it after a timeout. */
    void awaitEnd() throws InterruptedException {
        Process running = process;
        if (running != null && !running.waitFor(STOPS_WITHIN.toMillis(), TimeUnit.MILLISECONDS))
            running.destroyForcibly().waitFor(STOPS_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    }
}
