package io.tidemark.replication.record;

import java.nio.file.Path;

/**
 * A damaged batch in a log: bit rot, or a tail that a crash tore.
 *
 * @param file the segment's file
 * @param position the damaged batch's position in the file
 * @param offset the first offset that is affected
 * @param reason a short description of the damage
 */
public record Damage(Path file, int position, long offset, String reason) {
    @Override
    public String toString() {
        return file + ": the batch at position " + position + " (offset " + offset + ") is damaged: "
                + reason;
    }
}
