package io.tidemark.testing.cluster.install;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Command.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Packages of conda-forge, in an environment of their own. */
final class CondaPackages {
    /** The environment's folder within that of the installation. */
    static final String PREFIX = "root";

    private static final Duration FETCHING = Duration.ofMinutes(3);

    private CondaPackages() {}

    static void install(Path folder, List<String> packages)
            throws IOException, InterruptedException, NotInstalled {
        Path done = folder.resolve("done");
        if (Files.exists(done) && Files.readAllLines(done).equals(packages))
            return;
        if (!Command.isThere("micromamba"))
            throw new NotInstalled("This system has no micromamba");
        Files.deleteIfExists(done);
        Ended install = Command
                .in(Files.createDirectories(folder), "micromamba", "create", "--quiet", "--yes",
                        "--prefix", folder.resolve(PREFIX).toString(), "--override-channels", "--channel",
                        "conda-forge")
                .with(packages).run(FETCHING);
        if (!install.isGood())
            throw new NotInstalled("micromamba cannot fetch " + packages + " (" + install.complaint() + ")");
        Files.write(done, packages);
    }
}
