package io.tidemark.common.port;

/**
 * How much the system keeps in dirty pages before it begins to block the threads that write.
 *
 * @param machineRoomBytes how much more all processes together may write; negative if they are already blocked
 * @param processBytes the limit for this process, which is lower than the machine's in a container
 * @param deviceBytes the limit for one device
 * @param unwrittenBytes what this process, and others in its container or on its machine, have yet to get onto a disk
 */
public record DirtyLimits(long machineRoomBytes, long processBytes, long deviceBytes, long unwrittenBytes) {
    /** The limits of a system that does not tell. */
    public static final DirtyLimits UNKNOWN = new DirtyLimits(0, 0, 0, Long.MAX_VALUE);
}
