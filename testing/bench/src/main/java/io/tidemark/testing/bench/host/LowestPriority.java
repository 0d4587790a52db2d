package io.tidemark.testing.bench.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Gives the processors to the nodes first. Load that stands for clients on other machines runs at the lowest priority,
 * or its own work would slow down the nodes and the client that is measured.
 */
public final class LowestPriority {
    private static final Path THIS_THREAD = Path.of("/proc/thread-self");

    private LowestPriority() {}

    /** Leaves the calling thread only idle processors, and so the threads that it will start. */
    public static void set() throws IOException, InterruptedException {
        String thread = Files.readSymbolicLink(THIS_THREAD).getFileName().toString();
        int status = new ProcessBuilder("chrt", "--idle", "--pid", "0", thread)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).inheritIO().start().waitFor();
        if (status != 0)
            throw new IOException("chrt ended with status " + status);
    }
}
