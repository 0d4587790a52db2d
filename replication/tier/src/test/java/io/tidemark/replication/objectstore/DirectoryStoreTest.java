package io.tidemark.replication.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@link DirectoryStore} promises beyond the contract: crashes, abandoned uploads, dangerous names. */
class DirectoryStoreTest {
    private static final Path ROOT = Path.of("/mnt/segments");
    private static final Path UPLOADS = ROOT.resolve(DirectoryStore.UPLOADS);
    private static final BytesContent OLD = BytesContent.random(1, 5000);
    private static final BytesContent NEW = BytesContent.random(2, 9000);

    private final SimulatedClock clock = new SimulatedClock();

    @Test
    void anObjectThatIsReadBackWithOtherBytesIsNotStored() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        BytesContent large = BytesContent.random(3, 3 << 20);
        assertThatThrownBy(() -> store.put("a", new ObjectStore.Content() {
            @Override
            public long size() {
                return large.size();
            }

            @Override
            public void read(ByteBuffer target, long position) throws IOException {
                if (position > 0)
                    disk.flipBit(UPLOADS.resolve(disk.names(UPLOADS).getFirst()), position / 2);
                large.read(target, position);
            }
        })).hasMessageContaining("was read back with other bytes");
        assertThat(disk.names(ROOT)).containsExactly(DirectoryStore.UPLOADS);
    }

    @Test
    void aDirectoryWhoseFileSystemIsGoneIsNotAnEmptyStore() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        disk.delete(UPLOADS);
        assertThatThrownBy(() -> store.list("a/", _ -> {}))
                .hasMessageContaining("mount its file system again");
        assertThatThrownBy(() -> store.put("a", OLD)).hasMessageContaining("mount its file system again");
        assertThatThrownBy(() -> store.read("a", 0, 1)).hasMessageContaining("mount its file system again");
        assertThatThrownBy(() -> store.delete(List.of("a")))
                .hasMessageContaining("mount its file system again");
        assertThatThrownBy(() -> store.incompleteUploads(""))
                .hasMessageContaining("mount its file system again");
    }

    @Test
    void aCopyInWhichNoFolderCanBeCreatedIsReadUntilItsFileSystemIsGone() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        open(disk).put("a", OLD);
        disk.delete(UPLOADS);
        disk.faults().failNext(DiskOperation.CREATE_DIRECTORY, UPLOADS);
        ObjectStore store = open(disk);

        List<StoredObject> listed = new ArrayList<>();
        store.list("", listed::add);
        assertThat(listed).extracting(StoredObject::name).containsExactly("a");
        assertThat(store.exists("b")).isFalse();
        assertThat(store.incompleteUploads("")).isEmpty();

        disk.delete(ROOT.resolve("a"));
        assertThatThrownBy(() -> store.exists("a")).hasMessageContaining("mount its file system again");
    }

    @Test
    void aFolderThatCannotBeReadIsNotAnEmptyOne() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        store.put("a/0/1", OLD);
        disk.faults().failNext(DiskOperation.LIST, ROOT.resolve("a/0"));
        assertThatThrownBy(() -> store.list("a/", _ -> {})).isInstanceOf(IOException.class);
    }

    @Test
    void afterAPowerFailureAnObjectIsWholeOrNotThere() throws IOException {
        for (int operation = 1; putWithCrash(operation); operation++)
            assertThat(operation).isLessThan(100);
    }

    /** Returns false if the operation with this number does not exist, so that all have been tried. */
    private boolean putWithCrash(int operation) throws IOException {
        SimulatedDisk disk = emptyDisk(operation);
        ObjectStore store = open(disk);
        store.put("a/0/replaced", OLD);
        disk.faults().crashInNext(operation, CrashKind.POWER);
        boolean isReplaced = isDone(() -> store.put("a/0/replaced", NEW));
        boolean isCreated = isDone(() -> store.put("a/1/created", NEW));
        boolean isCrashed = disk.isCrashed();
        disk.restart();
        ObjectStore reopened = open(disk);
        ByteBuffer replaced = reopened.read("a/0/replaced", 0, 10_000);
        assertThat(replaced).isIn(isReplaced
                ? Set.of(ByteBuffer.wrap(NEW.bytes()))
                : Set.of(ByteBuffer.wrap(OLD.bytes()), ByteBuffer.wrap(NEW.bytes())));
        List<StoredObject> created = new ArrayList<>();
        reopened.list("a/1/", created::add);
        if (isCreated || !created.isEmpty())
            assertThat(reopened.read("a/1/created", 0, 10_000)).isEqualTo(ByteBuffer.wrap(NEW.bytes()));
        return isCrashed;
    }

    private interface Step {
        void run() throws IOException;
    }

    private static boolean isDone(Step step) {
        try {
            step.run();
            return true;
        } catch (SimulatedCrash | IOException crash) {
            return false;
        }
    }

    @Test
    void deletedObjectsStayGoneAfterAPowerFailure() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        store.put("a/0/1", OLD);
        store.put("a/0/2", OLD);
        store.put("b/0/1", OLD);
        store.delete(List.of("a/0/1", "b/0/1"));
        disk.powerFailure(new SeededRandomness(1));
        disk.restart();
        List<StoredObject> left = new ArrayList<>();
        open(disk).list("", left::add);
        assertThat(left).extracting(StoredObject::name).containsExactly("a/0/2");
        assertThat(disk.names(ROOT)).containsExactlyInAnyOrder("a", DirectoryStore.UPLOADS);
    }

    @Test
    void anAbandonedUploadIsDeletedAfterADay() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        disk.faults().crashInNext(3, CrashKind.PROCESS);
        assertThatThrownBy(() -> store.put("a", NEW)).isInstanceOf(SimulatedCrash.class);
        disk.restart();
        assertThat(disk.names(UPLOADS)).hasSize(1);

        clock.advanceMs(DirectoryStore.ABANDONED_MS);
        open(disk).put("b", OLD);
        assertThat(disk.names(UPLOADS)).hasSize(1);

        clock.advanceMs(1);
        open(disk).put("c", OLD);
        assertThat(disk.names(UPLOADS)).isEmpty();
    }

    @Test
    void aFailedUploadIsDeletedAtOnce() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        disk.faults().failNext(DiskOperation.FORCE, UPLOADS);
        assertThatThrownBy(() -> store.put("a", NEW)).isInstanceOf(IOException.class);
        assertThat(disk.names(UPLOADS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "../a", "a/../../b", "/etc/a", "a//b", "a/", "./a", "a/..",
        ".uploads/a",
        "a/.nfs0001"})
    void aNameThatLeadsElsewhereIsRefused(String name) throws IOException {
        ObjectStore store = open(emptyDisk(1));
        assertThatThrownBy(() -> store.put(name, OLD)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> store.read(name, 0, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> store.delete(List.of(name))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aListingDoesNotLeaveTheDirectory() throws IOException {
        ObjectStore store = open(emptyDisk(1));
        assertThatThrownBy(() -> store.list("../", each -> {})).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> store.list("/", each -> {})).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void filesThatNfsKeepsForAClientAreNoObjects() throws IOException {
        SimulatedDisk disk = emptyDisk(1);
        ObjectStore store = open(disk);
        store.put("a/0/1", OLD);
        try (DiskFile file = disk.open(ROOT.resolve("a/0/.nfs0001"), Disk.Mode.APPEND)) {
            file.force();
        }
        List<StoredObject> found = new ArrayList<>();
        store.list("", found::add);
        assertThat(found).extracting(StoredObject::name).containsExactly("a/0/1");
    }

    @Test
    void aFileSystemThatIsNotMountedIsNotReplacedByADirectory() {
        SimulatedDisk disk = new SimulatedDisk(1);
        assertThatThrownBy(() -> open(disk)).isInstanceOf(IOException.class)
                .hasMessage("The directory " + ROOT
                        + " of remote.log.storage.url does not exist: mount its file system, or create it.");
    }

    private SimulatedDisk emptyDisk(long seed) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(seed).withClock(clock);
        disk.createDirectories(ROOT);
        disk.syncEverything();
        return disk;
    }

    private ObjectStore open(Disk disk) throws IOException {
        return DirectoryStore.open(disk, ROOT, clock, new SeededRandomness(clock.wallMs()));
    }

    @Test
    void theFirstUploadClosesTheDirectoryToOtherAccounts(@TempDir Path root) throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        ObjectStore store = DirectoryStore.open(OsDisk.INSTANCE, root, clock, new SeededRandomness(1));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root))).isEqualTo("rwxr-xr-x");

        store.put("a", OLD);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root))).isEqualTo("rwxr-x---");
    }
}
