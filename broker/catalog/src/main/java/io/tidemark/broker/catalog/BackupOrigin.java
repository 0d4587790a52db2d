package io.tidemark.broker.catalog;

import io.tidemark.broker.backup.point.DiskOrigin;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.HardwareIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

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
        boolean areKnown = files.directories().stream().noneMatch(
                each -> files.disk().volumeId(each).isEmpty() || files.disk().mountId(each).isEmpty());
        return areKnown ? Optional.of(hashOf(this::mountOf)) : Optional.empty();
    }

    /** Without an id of the mount, the number of the device still tells a snapshot that is mounted beside its origin. */
    @Override
    public List<String> places() {
        boolean haveSerialNumbers = files.directories().stream()
                .noneMatch(each -> files.disk().hardware(each).disks().isEmpty());
        return haveSerialNumbers ? List.of(hashOf(this::mountOf), hashOf(this::hardwareOf))
                : List.of(hashOf(this::mountOf));
    }

    private String mountOf(Path directory) {
        return files.disk().volumeId(directory) + "\n" + files.disk().mountId(directory);
    }

    private String hardwareOf(Path directory) {
        HardwareIdentity hardware = files.disk().hardware(directory);
        return hardware.disks() + "\n" + hardware.networkCards();
    }

    private String hashOf(Function<Path, String> idOf) {
        String ids = files.directories().stream()
                .map(each -> idOf.apply(each) + "\n" + each.toAbsolutePath() + "\n")
                .collect(Collectors.joining());
        return UUID.nameUUIDFromBytes(ids.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public void record() {
        files.record();
    }
}
