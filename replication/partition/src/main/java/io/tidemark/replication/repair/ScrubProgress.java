package io.tidemark.replication.repair;

/**
 * The progress of a scrub, which reads closed segments and repairs the damage that it finds.
 *
 * @param logs the number of logs to read
 * @param logsRead the number of logs that were read to their end
 * @param bytesRead the number of bytes that were read
 * @param found the number of damaged places that were found
 * @param healed how many of them were repaired
 * @param left how many of them could not be repaired, because no replica has an intact copy or none is available
 * @param isDone whether the scrub has ended
 */
public record ScrubProgress(int logs, int logsRead, long bytesRead, long found, long healed, long left,
        boolean isDone) {
    /** Returns the sum of two scrubs, which is done once both are. */
    public ScrubProgress plus(ScrubProgress other) {
        return new ScrubProgress(logs + other.logs, logsRead + other.logsRead, bytesRead + other.bytesRead,
                found + other.found, healed + other.healed, left + other.left, isDone && other.isDone);
    }
}
