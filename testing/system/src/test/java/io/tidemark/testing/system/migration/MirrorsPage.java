package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.system.operations.PageCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;

/** Runs the commands of {@code docs/operations/mirrors.md} as written, except for the addresses. */
final class MirrorsPage {
    private static final Path PAGE = Path.of(System.getProperty("tidemark.root", "../.."),
            "docs/operations/mirrors.md");
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    /** The page's blocks of commands, in their order. */
    enum Section {
        CREATE, WATCH, PROMOTE, VERIFY, DISCARD, KEEP_OR_COPY_ANEW, STANDBY, FAILOVER, REVERSE, DISCARD_TAIL,
        FAIL_BACK, RETURN_GROUP, RETURN_RECORDS
    }

    private final Map<Section, Command> commands = new EnumMap<>(Section.class);

    /**
     * @param own the cluster of commands without an address
     * @param hosts the clusters by the page's host names
     */
    MirrorsPage(Path directory, ServerCluster own, Map<String, ServerCluster> hosts) throws IOException {
        Iterator<PageCommands.Block> blocks = PageCommands.read(PAGE).blocks().iterator();
        for (Section section : Section.values()) {
            String script = blocks.next().text();
            for (Map.Entry<String, ServerCluster> host : hosts.entrySet())
                script = script.replace(host.getKey() + ":9092", host.getValue().bootstrapServers());
            if (!script.contains(":9092"))
                commands.put(section, Command.in(directory, "bash", "-ec", script)
                        .withEnvironment(Map.of("TIDEMARK_BOOTSTRAP", own.bootstrapServers(),
                                "PATH",
                                ChosenServers.INSTALLATION.resolve("bin") + ":" + System.getenv("PATH"))));
        }
        assertThat(blocks).isExhausted();
    }

    Command command(Section section) {
        return Objects.requireNonNull(commands.get(section),
                "the section names a cluster that the test lacks");
    }

    /** Returns stdout and stderr of commands that must succeed. */
    String run(Section section) throws Exception {
        return output(section, command(section).run(PATIENCE));
    }

    /** The same for commands that fail while either cluster elects leaders. */
    String repeatUntilGood(Section section) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Command.Ended ended = command(section).run(PATIENCE);
        for (; !ended.isGood() && System.nanoTime() < deadline; ended = command(section).run(PATIENCE))
            System.out.println("Repeating " + section + " after " + ended);
        return output(section, ended);
    }

    private static String output(Section section, Command.Ended ended) {
        assertThat(ended.exitCode()).as("%s: %s", section, ended).isZero();
        return ended.out() + ended.err();
    }
}
