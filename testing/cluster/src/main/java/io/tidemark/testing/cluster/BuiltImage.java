package io.tidemark.testing.cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** The container image of the distribution. Tests in several processes share one, since building it takes a minute. */
public final class BuiltImage {
    private static final Path DEPLOY = Path.of(System.getProperty("tidemark.root", "../.."), "deploy")
            .toAbsolutePath();
    /** Each checkout has its own. */
    private static final String NAME = "tidemark-test:" + Integer.toHexString(DEPLOY.hashCode());
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static boolean isBuilt;

    private BuiltImage() {}

    /** Builds the image unless the engine has it, removes the one that it replaces, and returns its name. */
    public static synchronized String name() throws Exception {
        if (isBuilt)
            return NAME;
        // The first node of any test changes the distribution, which must not happen while it is copied.
        AotCache.nodeCache(ChosenServers.script("tidemark"));
        try (FileChannel channel = FileChannel.open(DEPLOY.resolve("target/image.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE); FileLock _ = channel.lock()) {
            Command docker = Command.in(DEPLOY.resolve("target"), "docker");
            String before = docker.with("images", "--quiet", NAME).output().strip();
            Command.Ended built = docker.with("build", "--force-rm", "--tag", NAME, DEPLOY.toString())
                    .run(PATIENCE);
            if (!built.isGood())
                throw new IOException("Failed to build the image: " + built.out() + built.err());
            if (!before.isEmpty() && !docker.with("images", "--quiet", NAME).output().contains(before))
                docker.with("rmi", before).run(PATIENCE);
        }
        isBuilt = true;
        return NAME;
    }
}
