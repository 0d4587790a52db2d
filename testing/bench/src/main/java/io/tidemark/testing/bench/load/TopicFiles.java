package io.tidemark.testing.bench.load;

import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Waits for the deletion of a topic's files, so that the next measurement is not charged with it. */
public final class TopicFiles {
    private static final int POLL_MS = 50;
    private static final long TIMEOUT_S = 120;

    private TopicFiles() {}

    /** Waits until no directory of a partition of the topic is left below {@code directory}. */
    public static void awaitGone(String topic, Path directory) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (isThere(topic, directory)) {
            if (System.nanoTime() > end)
                throw new IOException(
                        directory + " has files of " + topic + " " + TIMEOUT_S + " s after its deletion");
            Pause.ms(POLL_MS);
        }
    }

    private static boolean isThere(String topic, Path directory) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                found.compareAndSet(false, String.valueOf(each.getFileName()).startsWith(topic + "-"));
                return found.get() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path gone, IOException failure) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found.get();
    }
}
