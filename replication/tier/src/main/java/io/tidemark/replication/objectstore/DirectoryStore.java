package io.tidemark.replication.objectstore;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.Disk.Entry;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.checkpoint.PrivateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Keeps objects as files below a directory that all brokers see, such as one on NFS. The slashes in a name separate
 * directories, so an object cannot have a name that another one's name continues after a slash.
 *
 * <p>An upload writes to a file in {@code .uploads}, which gets the object's name when it is complete and synced. What
 * a process that died has left there is deleted after a day. Objects go past the page cache, which is left to the logs.
 */
public final class DirectoryStore implements ObjectStore {
    static final String UPLOADS = ".uploads";

    /** How long an upload may go without writing anything before it counts as abandoned. */
    static final long ABANDONED_MS = 86_400_000;

    private static final long CLEANUP_INTERVAL_MS = 3_600_000;
    private static final int COPY_BYTES = 1 << 20;

    /** NFS gives a deleted file that a client still has open such a name. */
    private static final String DELETED_ON_NFS = ".nfs";

    private static final Comparator<Entry> ORDER_OF_NAMES = Comparator
            .comparing(entry -> entry.isDirectory() ? entry.name() + "/" : entry.name());

    private final Disk disk;
    private final Path root;
    private final Clock clock;
    private final String process;
    private final AtomicLong uploads = new AtomicLong();
    private final AtomicLong nextCleanupMs = new AtomicLong();

    /** Set while {@code .uploads} could not be created, as in a read-only copy without empty directories. */
    private volatile boolean mayLackUploads;

    private DirectoryStore(Disk disk, Path root, Clock clock, Randomness randomness) {
        this.disk = disk;
        this.root = root;
        this.clock = clock;
        this.process = Long.toHexString(randomness.nextLong());
    }

    /**
     * Opens the store. The directory must exist: a missing one is likely to be a file system that is not mounted. It may
     * be read-only, unless it is empty.
     */
    public static DirectoryStore open(Disk disk, Path root, Clock clock, Randomness randomness)
            throws IOException {
        if (!disk.exists(root))
            throw new IOException(
                    "The directory " + root + " of remote.log.storage.url does not exist: mount its file"
                            + " system, or create it.");
        DirectoryStore store = new DirectoryStore(disk, root, clock, randomness);
        try {
            store.create(root.resolve(UPLOADS));
        } catch (IOException e) {
            if (disk.names(root).isEmpty())
                throw e;
            store.mayLackUploads = true;
        }
        return store;
    }

    @Override
    public void put(String name, Content content) throws IOException {
        put(name, content, true);
    }

    @Override
    public void putIfAbsent(String name, Content content) throws IOException {
        put(name, content, false);
    }

    private void put(String name, Content content, boolean replaces) throws IOException {
        Path file = path(name);
        Path directory = Objects.requireNonNull(file.getParent());
        requireMounted();
        // Not at the opening, since a command that only reads must change nothing.
        if (uploads.get() == 0)
            PrivateDirectory.protect(disk, root);
        if (mayLackUploads) {
            create(root.resolve(UPLOADS));
            mayLackUploads = false;
        }
        deleteAbandonedUploads();
        Path upload = root.resolve(UPLOADS).resolve(process + "-" + uploads.incrementAndGet());
        try {
            verify(upload, name, write(upload, content));
            create(directory);
            if (replaces) {
                disk.rename(upload, file);
            } else {
                disk.renameIfAbsent(upload, file);
                disk.delete(upload);
            }
        } catch (IOException e) {
            discard(upload, e);
            throw e;
        }
        disk.syncDirectory(directory);
    }

    /** An empty mount point must not be taken for an empty store. */
    private void requireMounted() throws IOException {
        if (mayLackUploads ? disk.names(root).isEmpty() : !disk.exists(root.resolve(UPLOADS)))
            throw new IOException(
                    "The directory " + root + " of remote.log.storage.url has lost its content: mount its"
                            + " file system again.");
    }

    /** Creates a directory below the root, and syncs all names on the way: an earlier attempt may have failed to. */
    private void create(Path directory) throws IOException {
        disk.createDirectories(directory);
        for (Path each = directory; !each.equals(root);) {
            each = Objects.requireNonNull(each.getParent());
            disk.syncDirectory(each);
        }
    }

    /** Returns the checksum of what it has written. */
    private long write(Path upload, Content content) throws IOException {
        CRC32C checksum = new CRC32C();
        long size = content.size();
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(COPY_BYTES, size));
        try (DiskFile file = disk.createUncached(upload)) {
            for (long position = 0; position < size;) {
                buffer.clear().limit((int) Math.min(buffer.capacity(), size - position));
                content.read(buffer, position);
                if (buffer.hasRemaining())
                    throw new IOException("the content ends before its size, " + size + " bytes");
                position += buffer.flip().remaining();
                checksum.update(buffer.duplicate());
                file.append(buffer);
            }
            file.force();
        }
        return checksum.getValue();
    }

    /** Reads a file back from its disk or server. */
    private void verify(Path upload, String name, long expected) throws IOException {
        CRC32C checksum = new CRC32C();
        try (DiskFile file = disk.openUncached(upload)) {
            ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(COPY_BYTES, file.size()));
            for (long position = 0; file.read(buffer.clear(), position) > 0; position += buffer.limit())
                checksum.update(buffer.flip());
        }
        if (checksum.getValue() != expected)
            throw new IOException("the object " + name + " was read back with other bytes than were written");
    }

    private void discard(Path upload, IOException cause) {
        try {
            disk.delete(upload);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private void deleteAbandonedUploads() throws IOException {
        long nowMs = clock.wallMs();
        long dueMs = nextCleanupMs.get();
        if (nowMs < dueMs || !nextCleanupMs.compareAndSet(dueMs, nowMs + CLEANUP_INTERVAL_MS))
            return;
        for (IncompleteUpload each : incompleteUploads("")) {
            if (each.parts().modifiedMs() < nowMs - ABANDONED_MS)
                each.abort().run();
        }
    }

    /** The name of an upload's file does not tell that of its object. */
    @Override
    public List<IncompleteUpload> incompleteUploads(String prefix) throws IOException {
        requireMounted();
        List<IncompleteUpload> found = new ArrayList<>();
        if (mayLackUploads && !disk.exists(root.resolve(UPLOADS)))
            return found;
        for (String name : disk.names(root.resolve(UPLOADS)).stream().filter(this::isEncodable).toList())
            describe(UPLOADS + "/" + name, parts -> found
                    .add(new IncompleteUpload(parts, () -> disk.delete(root.resolve(parts.name())))));
        return found;
    }

    @Override
    public ByteBuffer read(String name, long position, int length) throws IOException {
        try (DiskFile file = openObject(name)) {
            long available = Math.max(0, file.size() - position);
            ByteBuffer target = ByteBuffer.allocate((int) Math.min(length, available));
            file.read(target, position);
            return target.flip();
        }
    }

    @Override
    public void read(String name, long position, ByteBuffer target) throws IOException {
        try (DiskFile file = openObject(name)) {
            file.read(target, position);
        }
    }

    /** Reports an object as missing only if the store itself is there. */
    private DiskFile openObject(String name) throws IOException {
        try {
            return disk.openUncached(path(name));
        } catch (NoSuchFileException e) {
            requireMounted();
            throw e;
        }
    }

    @Override
    public void list(String prefix, Consumer<StoredObject> sink) throws IOException {
        String directory = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        if (!directory.isEmpty())
            path(directory + "x");
        requireMounted();
        list(directory, prefix, sink);
        requireMounted();
    }

    /** Lists the objects in {@code directory}, which is empty or ends with a slash, and below it. */
    private void list(String directory, String prefix, Consumer<StoredObject> sink) throws IOException {
        for (Entry entry : entries(directory)) {
            String name = directory + entry.name();
            if (entry.isDirectory() && (name + "/").startsWith(prefix) && !name.equals(UPLOADS))
                list(name + "/", prefix, sink);
            else if (!entry.isDirectory() && name.startsWith(prefix)
                    && !entry.name().startsWith(DELETED_ON_NFS))
                describe(name, sink);
        }
    }

    private List<Entry> entries(String directory) throws IOException {
        try {
            return disk.list(root.resolve(directory)).stream().filter(each -> isEncodable(each.name()))
                    .sorted(ORDER_OF_NAMES).toList();
        } catch (NoSuchFileException noSuchObjects) {
            return List.of();
        }
    }

    /** Somebody else's file may have a name that the locale of this process cannot encode; no node writes such names. */
    private boolean isEncodable(String name) {
        try {
            return root.resolve(name).startsWith(root);
        } catch (InvalidPathException foreign) {
            return false;
        }
    }

    private void describe(String name, Consumer<StoredObject> sink) throws IOException {
        Path file = root.resolve(name);
        StoredObject object;
        try {
            object = new StoredObject(name, disk.size(file), disk.modifiedMs(file));
        } catch (NoSuchFileException deletedMeanwhile) {
            return;
        }
        sink.accept(object);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        Set<Path> directories = new TreeSet<>();
        for (String name : names) {
            Path file = path(name);
            disk.delete(file);
            directories.add(Objects.requireNonNull(file.getParent()));
        }
        requireMounted();
        for (Path directory : directories)
            syncOrRemove(directory);
    }

    /** Removes a directory and those above it if they are empty, and makes that and the deletions survive. */
    private void syncOrRemove(Path directory) throws IOException {
        Path remaining = directory;
        while (!remaining.equals(root) && isRemoved(remaining))
            remaining = Objects.requireNonNull(remaining.getParent());
        disk.syncDirectory(remaining);
    }

    private boolean isRemoved(Path directory) throws IOException {
        try {
            disk.delete(directory);
            return true;
        } catch (DirectoryNotEmptyException inUse) {
            return false;
        }
    }

    /** Returns the file of an object; refuses a name that leads out of the directory, or to other files in it. */
    private Path path(String name) {
        String[] parts = name.split("/", -1);
        for (String part : parts) {
            if (part.isEmpty() || part.equals(".") || part.equals(".."))
                throw new IllegalArgumentException("not a name of an object: " + name);
        }
        if (parts[0].equals(UPLOADS) || parts[parts.length - 1].startsWith(DELETED_ON_NFS))
            throw new IllegalArgumentException("a reserved name: " + name);
        return root.resolve(name);
    }

    @Override
    public void close() {
        // Holds no resources.
    }
}
