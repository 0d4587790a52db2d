package io.tidemark.testing.system.tier;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Asks the system how much of the page cache a node's cache of remote records takes. */
record CacheResidency(long pid, Path directory) {
    static boolean isSupported() {
        return SystemCommand.failureOf(List.of("fincore", "--version")) == null;
    }

    long bytes() throws IOException, InterruptedException {
        // The files have no names, and some are closed meanwhile.
        List<String> sizes = List.of("find", "/proc/" + pid + "/fd", "-lname", "*/remote-log-index-cache/*",
                "-exec",
                "fincore", "--bytes", "--noheadings", "--output", "RES", "{}", "+");
        return new Command(sizes, Map.of(), directory)
                .run(Duration.ofMinutes(1)).out().lines().mapToLong(each -> Long.parseLong(each.strip()))
                .sum();
    }

    long mostBytesWhile(Runnable reader) throws IOException, InterruptedException, ExecutionException {
        CompletableFuture<Void> read = CompletableFuture.runAsync(reader);
        long most = 0;
        while (!read.isDone())
            most = Math.max(most, bytes());
        read.get();
        return most;
    }
}
