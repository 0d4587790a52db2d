package io.tidemark.replication.objectstore;

import io.tidemark.common.port.IoAction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Objects in a remote store, by names with slashes, such as {@code orders/0/manifest}. All methods may block, and may be
 * called on any thread. An {@link IOException} means that the outcome is unknown: a later attempt may find that the
 * operation was carried out.
 */
public interface ObjectStore extends AutoCloseable {
    /** What an object will contain. It may be read several times, if an attempt fails. */
    interface Content {
        long size();

        /** Reads bytes from {@code position} on until {@code target} is full or the content ends. */
        void read(ByteBuffer target, long position) throws IOException;
    }

    /**
     * An object in a listing.
     *
     * @param modifiedMs when it was stored, by the store's clock
     * @param isArchived whether its storage class allows reads only after a retrieval
     */
    record StoredObject(String name, long size, long modifiedMs, boolean isArchived) {
        public StoredObject(String name, long size, long modifiedMs) {
            this(name, size, modifiedMs, false);
        }
    }

    /**
     * An upload that still runs, or whose process has died. It is no object, but its parts take space.
     *
     * @param parts what has arrived of it, and when the last part did
     * @param abort deletes the parts; if it still runs, it fails
     */
    record IncompleteUpload(StoredObject parts, IoAction abort) {}

    /**
     * Stores an object, which is visible only when it is whole, and then to everybody. Replaces one of the same name.
     * Returns once a checksum has confirmed that the store has these bytes.
     */
    void put(String name, Content content) throws IOException;

    /**
     * Stores a small object unless there is one of that name. Of concurrent callers only one succeeds if the store has
     * conditional writes; otherwise the last one does. So a caller reads the object afterwards to learn the outcome.
     */
    default void putIfAbsent(String name, Content content) throws IOException {
        if (!exists(name))
            put(name, content);
    }

    /** Returns whether there is an object, without relying on a listing. */
    default boolean exists(String name) throws IOException {
        try {
            read(name, 0, 1);
            return true;
        } catch (ArchivedObjectException present) {
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    /**
     * Reads a part of an object.
     *
     * @return the bytes from {@code position} on; fewer than {@code length} only if the object ends there
     * @throws NoSuchFileException if there is no such object
     * @throws ArchivedObjectException if it must be retrieved first
     */
    ByteBuffer read(String name, long position, int length) throws IOException;

    /** As the other method, until {@code target} is full: a reader of much needs no new memory for each part. */
    default void read(String name, long position, ByteBuffer target) throws IOException {
        target.put(read(name, position, target.remaining()));
    }

    /** Passes all objects whose names begin with {@code prefix} to {@code sink}, in the order of their names. */
    void list(String prefix, Consumer<StoredObject> sink) throws IOException;

    /** Returns the incomplete uploads that may be of objects whose names begin with {@code prefix}. */
    List<IncompleteUpload> incompleteUploads(String prefix) throws IOException;

    /** Deletes objects; ignores names that there are not. */
    void delete(Collection<String> names) throws IOException;

    @Override
    void close();
}
