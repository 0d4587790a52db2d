package io.tidemark.replication.request;

import java.nio.file.Path;

/**
 * The progress of a replica's move to another log directory.
 *
 * @param directory the log directory that it moves to
 * @param sizeInBytes the size of the copy so far
 * @param offsetLag how many offsets the copy is behind the log
 */
public record MoveProgress(Path directory, long sizeInBytes, long offsetLag) {}
