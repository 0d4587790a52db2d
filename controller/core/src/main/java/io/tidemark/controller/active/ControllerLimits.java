package io.tidemark.controller.active;

import io.tidemark.controller.decision.StepSize;

/**
 * The limits of what the active controller has in progress at once. Immutable.
 *
 * @param inFlightBatches batches that are proposed and not committed; far below what raft's own queue holds
 * @param inFlightBytes bytes of those batches and of the responses that wait for them
 * @param deferredResponses responses that wait for batches to be committed
 * @param queuedCommands commands in the queue; further ones are refused
 * @param queuedBytes bytes of their requests
 * @param sweeps sweeps that run at once; further ones are refused
 * @param sweepBatches batches of sweeps in flight: a command that is decided now is committed after them
 * @param commandsBeforeSweepStep commands that may be decided in a row while a sweep waits
 * @param batchesUntilRebased after so many batches nothing more is proposed until none is in flight, so that the
 *     speculative image is the committed one again and shares its memory
 * @param stepSize the size of a sweep's steps
 */
public record ControllerLimits(int inFlightBatches, int inFlightBytes, int deferredResponses,
        int queuedCommands, int queuedBytes, int sweeps, int sweepBatches, int commandsBeforeSweepStep,
        int batchesUntilRebased, StepSize stepSize) {
    public static final ControllerLimits DEFAULT = new ControllerLimits(1024, 32 << 20, 4096, 8192, 64 << 20,
            1024, 4, 16, 10_000, StepSize.DEFAULT);

    public ControllerLimits {
        requireAtLeast(1, inFlightBatches, "inFlightBatches");
        requireAtLeast(1, inFlightBytes, "inFlightBytes");
        requireAtLeast(1, deferredResponses, "deferredResponses");
        requireAtLeast(0, queuedCommands, "queuedCommands");
        requireAtLeast(0, queuedBytes, "queuedBytes");
        requireAtLeast(1, sweeps, "sweeps");
        requireAtLeast(1, sweepBatches, "sweepBatches");
        requireAtLeast(1, commandsBeforeSweepStep, "commandsBeforeSweepStep");
        requireAtLeast(1, batchesUntilRebased, "batchesUntilRebased");
    }

    private static void requireAtLeast(int least, int limit, String name) {
        if (limit < least)
            throw new IllegalArgumentException(
                    name + " is " + limit + ", and at least " + least + " is needed");
    }
}
