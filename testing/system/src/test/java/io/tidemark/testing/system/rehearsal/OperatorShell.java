package io.tidemark.testing.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs {@code tidemark} as the administrator of a site, and copies each command with its output to the journal. */
record OperatorShell(CloudSite site, InstalledRelease release, RehearsalJournal journal) {
    /** The option that logs in, for commands that run as processes in the site's directory. */
    static final String AS_ADMIN = " --command-config security/admin.properties";

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Runs a command for the cluster, which must succeed, and returns its output. */
    String run(String line) throws Exception {
        return runOffline(line + AS_ADMIN);
    }

    /** The same for a command that needs no cluster. */
    String runOffline(String line) throws Exception {
        journal.note("$ tidemark " + line.replace(AS_ADMIN, ""));
        return runProcess(line, withLauncher(line));
    }

    /** The same on a node's machine. The word FILE stands for the node's file. */
    String runOn(int node, String line) throws Exception {
        String complete = line.replace("FILE", site.directory().relativize(site.configFile(node)).toString());
        journal.note("node-" + node + "$ tidemark " + complete.replace(AS_ADMIN, ""));
        return runProcess(complete, site.machines().inside(node, withLauncher(complete)));
    }

    /** Runs a command that only waits for a state, which must come. */
    void await(String line) {
        prepare(line + " --wait 60s");
    }

    /** Runs a command that is not under test, and must succeed. */
    void prepare(String line) {
        requireSuccess(line, query(line));
    }

    /** Runs a command that may fail. It is that of this build, and runs in the test's JVM. */
    Command.Ended query(String line) {
        journal.note("$ tidemark " + line);
        return recorded(InProcessCommand.execute(Stream.concat(Stream.of(line.split(" ")),
                Stream.of("--command-config", site.securityFile("admin.properties").toString()))
                .toArray(String[]::new)));
    }

    private List<String> withLauncher(String line) {
        return Stream.concat(Stream.of(release.launcher().toString()), Stream.of(line.split(" "))).toList();
    }

    private String runProcess(String line, List<String> words) throws Exception {
        Command.Ended ended = recorded(new Command(words, Map.of(), site.directory()).run(PATIENCE));
        requireSuccess(line, ended);
        return ended.out();
    }

    private Command.Ended recorded(Command.Ended ended) {
        journal.attach(ended.err() + ended.out() + (ended.isGood() ? "" : "exit code " + ended.exitCode()));
        return ended;
    }

    private static void requireSuccess(String line, Command.Ended ended) {
        assertThat(ended.exitCode()).as("tidemark %s%n%s%s", line, ended.err(), ended.out()).isZero();
    }
}
