package io.tidemark.broker.catalog;

import io.tidemark.broker.backup.point.DiskOrigin;
import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The {@link OriginFiles} of the backup. They are not those of remote storage: a copy becomes the original of its own
 * history by itself, which must not let it write to the remote storage too.
 */
public final class BackupOrigin implements DiskOrigin {
    private final OriginFiles files;

    public BackupOrigin(Disk disk, List<Path> directories) {
        files = new OriginFiles(disk, directories, "backup.origin");
    }

    @Override
    public boolean isRecorded() {
        return files.isRecorded();
    }

    @Override
    public Optional<String> evidenceOfCopy() throws IOException {
        return files.evidenceOfCopy();
    }

    @Override
    public Optional<String> mounts() {
        StringBuilder ids = new StringBuilder();
        for (Path directory : files.directories()) {
            String volume = files.disk().volumeId(directory);
            String mount = files.disk().mountId(directory);
            if (volume.isEmpty() || mount.isEmpty())
                return Optional.empty();
            ids.append(String.join("\n", volume, mount, directory.toAbsolutePath().toString(), ""));
        }
        return Optional
                .of(UUID.nameUUIDFromBytes(ids.toString().getBytes(StandardCharsets.UTF_8)).toString());
    }

    @Override
    public void record() {
        files.record();
    }
}
