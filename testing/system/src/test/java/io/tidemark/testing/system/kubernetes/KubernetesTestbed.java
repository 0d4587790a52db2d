package io.tidemark.testing.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * A cluster of {@code testing/kubernetes/testbed}.
 *
 * @param directory the working directory of commands, which contains that of the cluster
 */
record KubernetesTestbed(Path directory) {
    static final Path ROOT = Path.of(System.getProperty("tidemark.root", ""));
    static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Starts the cluster, or skips the test if the machine lacks a requirement. */
    void up(String... options) throws Exception {
        Command.Ended check = script("check").with(options).run(PATIENCE);
        assumeTrue(check.isGood(), check.complaint());
        output(script("up").with(options));
    }

    void down() throws Exception {
        output(script("down"));
    }

    /** Builds the image of a clone's distribution, and moves it to the node under these names. */
    void loadImage(Path clone, String... names) throws Exception {
        Command docker = Command.in(directory, "docker");
        Command build = docker.with("build", "--force-rm", clone.resolve("deploy").toString());
        for (String name : names)
            build = build.with("--tag", name);
        output(build);
        try {
            copyImages(names);
        } finally {
            output(docker.with("rmi").with(names));
        }
    }

    /** Copies images from the Docker engine to the node. */
    void copyImages(String... names) throws Exception {
        output(script("load").with(names));
    }

    /** Moves the logs of the servers and pods out of the cluster's directory. */
    void saveLogs() throws Exception {
        Files.move(directory.resolve("cluster/logs"), directory.resolve("logs"));
    }

    /** Returns a command that runs in the cluster's network. */
    Command inside(String... words) {
        return script("run").with(words);
    }

    private Command script(String verb) {
        return Command.in(directory, ROOT.resolve("testing/kubernetes/testbed").toString(), "cluster", verb);
    }

    /** Runs a command that must succeed, and may take minutes. */
    static String output(Command command) throws Exception {
        Command.Ended ended = command.run(PATIENCE);
        assertThat(ended.exitCode()).as("%s%n%s%s", command.words(), ended.out(), ended.err()).isZero();
        return ended.out().strip();
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long beganNanos = System.nanoTime();
        Polling polling = new Polling();
        while (!condition.call()) {
            if (System.nanoTime() - beganNanos > PATIENCE.toNanos())
                throw new AssertionError("Timed out waiting until " + what);
            polling.pause();
        }
    }
}
