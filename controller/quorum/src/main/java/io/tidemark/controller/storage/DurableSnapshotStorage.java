package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Makes JRaft's snapshots durable. JRaft syncs the list of a snapshot's files and the snapshot's name, but not the
 * files; and once a snapshot has its name, the log before it is deleted. Both the snapshots that a node writes and
 * those that it receives from a leader are created here. Called by JRaft's threads.
 */
final class DurableSnapshotStorage extends LocalSnapshotStorage {
    private final Disk disk;
    private final RaftOptions raftOptions;
    private final SpareRoom room;

    DurableSnapshotStorage(Path directory, Disk disk, RaftOptions raftOptions) {
        super(directory.toString(), null, raftOptions);
        this.disk = disk;
        this.raftOptions = raftOptions;
        this.room = new SpareRoom(disk, directory.resolve("room"));
    }

    @Override
    public @Nullable SnapshotWriter create(boolean fromEmpty) {
        room.make();
        SnapshotWriter created = super.create(fromEmpty);
        if (created == null)
            return null;
        Writer writer = new Writer(created.getPath(), this);
        return writer.init(null) ? writer : null;
    }

    /** Syncs the files that a snapshot names before the list of them is written. */
    private static final class Writer extends LocalSnapshotWriter {
        private final Disk disk;
        private final SpareRoom room;

        Writer(String path, DurableSnapshotStorage storage) {
            super(path, storage, storage.raftOptions);
            this.disk = storage.disk;
            this.room = storage.room;
        }

        @Override
        public boolean sync() throws IOException {
            Path directory = Path.of(getPath());
            for (String name : listFiles()) {
                Path path = directory.resolve(name);
                if (!disk.exists(path))
                    continue;
                try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
                    file.force();
                }
            }
            disk.syncDirectory(directory);
            room.make();
            return super.sync();
        }
    }
}
