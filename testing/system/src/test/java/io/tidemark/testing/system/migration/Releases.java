package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.NodeLauncher;
import io.tidemark.testing.cluster.ServerProcess;
import io.tidemark.testing.cluster.ShortLivedJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts each node from an earlier release, or from this build once it is upgraded. */
public final class Releases implements NodeLauncher {
    private static final Path ROOT = Path.of(System.getProperty("tidemark.root", "../.."));
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);
    private static final String BUILD = """
            source scripts/lib/java.sh
            source scripts/lib/releases.sh
            distribution_of "${1:-$released}"
            """;
    private static final String FIND = """
            source scripts/lib/releases.sh
            [[ -d $1 ]] || git rev-parse --verify --end-of-options "${1:-$released}^{commit}"
            """;

    private final Path earlier;
    private final String address;
    private final Set<Integer> upgraded = new HashSet<>();

    /** @param release a distribution's directory, or a commit, which is built once; empty for the previous release */
    Releases(String release, String address) throws Exception {
        this.earlier = launcherOf(release);
        this.address = address;
    }

    /** Returns {@code bin/tidemark} of a release, which is named as for the constructor. */
    public static Path launcherOf(String release) throws Exception {
        Command.Ended built = Command.in(ROOT, "bash", "-euc", BUILD, "upgrade", release).run(BUILD_TIMEOUT);
        assertThat(built.exitCode()).as(built.err()).isZero();
        return ROOT.resolve(built.out().strip()).resolve("bin/tidemark");
    }

    /** Returns whether this clone has a release, which is named as for the constructor. A shallow clone has none. */
    static boolean isAvailable(String release) throws Exception {
        return Command.in(ROOT, "bash", "-euc", FIND, "upgrade", release).run(BUILD_TIMEOUT).exitCode() == 0;
    }

    void upgrade(int node) {
        upgraded.add(node);
    }

    boolean isUpgraded(int node) {
        return upgraded.contains(node);
    }

    void downgrade(int node) {
        upgraded.remove(node);
    }

    @Override
    public String address(int node) {
        return address;
    }

    @Override
    public ServerProcess start(int node, List<String> command, Map<String, String> environment, Path output)
            throws IOException {
        if (isUpgraded(node))
            return ServerProcess.start(command, environment, output);
        List<String> words = new ArrayList<>(command);
        words.set(0, earlier.toString());
        return ServerProcess.start(words, Map.of("TIDEMARK_OPTS", ShortLivedJvm.nodeOptions()), output);
    }
}
