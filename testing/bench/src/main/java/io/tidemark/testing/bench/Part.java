package io.tidemark.testing.bench;

import java.nio.file.Path;

/** One part of a benchmark. */
public interface Part {
    /**
     * Measures in a new JVM.
     *
     * @param directory an empty directory on the disk to use; the caller deletes it
     */
    void measure(Path directory, Figures figures) throws Exception;
}
