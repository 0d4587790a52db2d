package io.tidemark.broker.status;

import io.tidemark.common.status.LogDirectoryDisk;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.space.DiskStatus;
import java.util.List;

/** Describes the space on the disks of the log directories, as it was last looked up. Safe on any thread. */
public final class DiskStatuses {
    private final List<LogDirectory> directories;

    public DiskStatuses(List<LogDirectory> directories) {
        this.directories = List.copyOf(directories);
    }

    /** Adds the disks to a response. */
    public void addTo(NodeStatusResponse.Builder response) {
        for (LogDirectory each : directories) {
            DiskStatus status = each.space().status();
            if (status != null && each.failure() == null)
                response.addDisks(describe(each.path().toString(), status));
        }
    }

    private static LogDirectoryDisk describe(String directory, DiskStatus status) {
        LogDirectoryDisk.Builder disk = LogDirectoryDisk.newBuilder().setDirectory(directory)
                .setTotalBytes(status.totalBytes()).setFreeBytes(status.freeBytes())
                .setReserveBytes(status.reserveBytes()).setFull(status.isFull());
        if (status.fullInMs() != DiskStatus.NEVER)
            disk.setFullInMs(status.fullInMs());
        return disk.build();
    }
}
