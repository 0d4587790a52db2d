package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.AotCache;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.ShortLivedJvm;
import io.tidemark.testing.system.migration.Releases;
import java.nio.file.Path;
import java.util.Map;

/** A distribution, and the environment of its nodes. */
record InstalledRelease(String name, Path launcher, Map<String, String> nodeEnvironment) {
    static InstalledRelease previous() throws Exception {
        return new InstalledRelease("the previous release",
                Releases.launcherOf(System.getProperty("upgrade.from", "")),
                Map.of("TIDEMARK_OPTS", ShortLivedJvm.nodeOptions()));
    }

    static InstalledRelease thisBuild() throws Exception {
        Path launcher = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
        return new InstalledRelease("this build", launcher,
                AotCache.environment(launcher, ShortLivedJvm.nodeOptions()));
    }

    String version(Path workingDirectory) throws Exception {
        return Command.in(workingDirectory, launcher.toString(), "--version").output();
    }
}
