package io.tidemark.common.port;

/**
 * What distinguishes a file from a copy of it. The device is no part of it, since its number changes with a reboot. A
 * snapshot of a whole file system keeps the inode and the birth time.
 *
 * @param directory the path of the file's directory, without symbolic links
 * @param inode 0 where the file system has none
 * @param birthMs when the file was created; 0 where the file system does not record it, or it equals the time of the
 *     last modification
 */
public record FileIdentity(String directory, long inode, long birthMs) {
    /** Prefers the birth time: inodes are reused, and some network file systems assign new ones with each mount. */
    public boolean isSameFileAs(FileIdentity other) {
        return (birthMs != 0 && other.birthMs != 0) ? birthMs == other.birthMs : inode == other.inode;
    }
}
