package io.tidemark.broker.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FileIdentity;
import io.tidemark.common.port.HardwareIdentity;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as a copy of a broker's log directories, and what does not. */
class OriginFilesTest {
    private final SimulatedDisk disk = new SimulatedDisk(1);

    /** Copies the record as {@code cp} does; the two directories may be the same. */
    static void copy(Disk disk, String from, String to) throws Exception {
        disk.createDirectories(Path.of(to));
        new AtomicFile(disk, Path.of(to, OriginFiles.NAME))
                .write(Objects
                        .requireNonNull(new AtomicFile(disk, Path.of(from, OriginFiles.NAME)).read(1 << 16)));
    }

    private OriginFiles in(String directories) throws IOException {
        List<Path> paths = Stream.of(directories.split(",", -1)).map(Path::of).toList();
        for (Path each : paths)
            disk.createDirectories(each);
        return new OriginFiles(disk, paths);
    }

    @Test
    void aRebootIsNoCopy() throws IOException {
        in("/data").record();
        disk.powerFailure(new SeededRandomness(1));
        disk.restart();
        assertThat(in("/data").evidenceOfCopy()).isEmpty();
    }

    @Test
    void filesThatWereRestoredToTheSamePathAreACopy() throws Exception {
        in("/data").record();
        copy(disk, "/data", "/data");
        assertThat(in("/data").evidenceOfCopy()).contains("the files in /data have been copied or restored");
    }

    @Test
    void aSnapshotAtAnotherPathIsACopy() throws IOException {
        in("/data").record();
        disk.rename(Path.of("/data"), Path.of("/snapshot"));
        assertThat(in("/snapshot").evidenceOfCopy()).contains("/snapshot was /data");
    }

    @Test
    void disksMayBeSwappedReplacedAndAddedWhileOneStays() throws Exception {
        in("/a,/b").record();
        disk.rename(Path.of("/a"), Path.of("/c"));
        disk.rename(Path.of("/b"), Path.of("/a"));
        disk.rename(Path.of("/c"), Path.of("/b"));
        copy(disk, "/a", "/a");
        assertThat(in("/a,/b,/new").evidenceOfCopy()).isEmpty();
        copy(disk, "/b", "/b");
        assertThat(in("/a,/b,/new").evidenceOfCopy()).isPresent();
    }

    @Test
    void aDamagedRecordIsNotTakenForTheOriginal() throws IOException {
        in("/data").record();
        disk.flipBit(Path.of("/data", OriginFiles.NAME), 100);
        assertThat(in("/data").evidenceOfCopy()).contains("/data/remote-storage.origin is damaged");
    }

    @Test
    void aCopyOnARealDiskIsDetectedAlsoIfItKeepsTheTimes(@TempDir Path directory) throws IOException {
        OriginFiles files = new OriginFiles(OsDisk.INSTANCE, List.of(directory));
        files.record();
        assertThat(files.evidenceOfCopy()).isEmpty();
        Path file = directory.resolve(OriginFiles.NAME);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        assertThat(files.evidenceOfCopy()).as("after touch").isEmpty();
        long birthMs = OsDisk.INSTANCE.identity(file).birthMs();
        Path copy = directory.resolve("copy");
        do // the file system's clock advances in ticks
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
        while (birthMs != 0 && OsDisk.INSTANCE.identity(copy).birthMs() == birthMs);
        OsDisk.INSTANCE.rename(copy, file);
        assertThat(files.evidenceOfCopy()).isPresent();
    }

    @Test
    void theBirthTimeDecidesWhereBothFilesHaveOne() {
        FileIdentity file = new FileIdentity("/data", 12, 1_000);
        assertThat(file.isSameFileAs(new FileIdentity("/data", 13, 1_000))).as("mounted again").isTrue();
        assertThat(file.isSameFileAs(new FileIdentity("/data", 12, 2_000))).as("inode reused").isFalse();
        assertThat(file.isSameFileAs(new FileIdentity("/data", 12, 0))).isTrue();
        assertThat(file.isSameFileAs(new FileIdentity("/data", 13, 0))).isFalse();
    }

    private static HardwareIdentity hardware(String disks, String cards) {
        return new HardwareIdentity(disks.isEmpty() ? List.of() : List.of(disks),
                cards.isEmpty() ? List.of() : List.of(cards));
    }

    private boolean isCopy(HardwareIdentity before, HardwareIdentity after) throws IOException {
        disk.moveTo(before);
        in("/data").record();
        disk.moveTo(after);
        return in("/data").evidenceOfCopy().isPresent();
    }

    @Test
    void anImageOnOtherHardwareIsACopy() throws IOException {
        assertThat(isCopy(hardware("a", "x"), hardware("b", "y"))).as("a machine image").isTrue();
        assertThat(isCopy(hardware("", "x"), hardware("", "y"))).as("disks without ids").isTrue();
        assertThat(isCopy(hardware("a", ""), hardware("b", ""))).as("a pod on a snapshot").isTrue();
    }

    @Test
    void theSameDiskOrTheSameMachineIsNoCopy() throws IOException {
        assertThat(isCopy(hardware("a", "x"), hardware("a", "y"))).as("a volume on a new machine").isFalse();
        assertThat(isCopy(hardware("a", "x"), hardware("b", "x"))).as("a migrated volume").isFalse();
        assertThat(isCopy(hardware("a", ""), hardware("a", ""))).as("a rescheduled pod").isFalse();
        assertThat(isCopy(hardware("", "x"), hardware("a", ""))).as("nothing to compare").isFalse();
    }

    @Test
    void theRecordOfAReleaseWithoutHardwareIsNoCopy() throws IOException {
        Path file = Path.of("/data", OriginFiles.NAME);
        OriginFiles files = in("/data");
        try (DiskFile written = disk.open(file, Disk.Mode.APPEND)) {
            written.append(JsonObject.encode(Map.of("format", 1, "file", disk.identity(file))));
        }
        disk.moveTo(hardware("a", "x"));
        assertThat(files.evidenceOfCopy()).isEmpty();
    }
}
