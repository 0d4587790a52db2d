package io.tidemark.replication.objectstore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens a store when it is used first, and again later if that fails: a node must start while its remote storage is away.
 * Thread-safe.
 */
public final class LazyStore implements ObjectStore {
    /** Opens the store; may block. */
    public interface Opener {
        ObjectStore open() throws IOException;
    }

    private final Opener opener;
    private final AtomicReference<@Nullable ObjectStore> opened = new AtomicReference<>();

    public LazyStore(Opener opener) {
        this.opener = opener;
    }

    /** Two first callers may both open it; then one of the two is closed again. */
    private ObjectStore store() throws IOException {
        ObjectStore known = opened.get();
        if (known != null)
            return known;
        ObjectStore mine = opener.open();
        if (opened.compareAndSet(null, mine))
            return mine;
        mine.close();
        return Objects.requireNonNull(opened.get());
    }

    @Override
    public void put(String name, Content content) throws IOException {
        store().put(name, content);
    }

    @Override
    public void putIfAbsent(String name, Content content) throws IOException {
        store().putIfAbsent(name, content);
    }

    @Override
    public ByteBuffer read(String name, long position, int length) throws IOException {
        return store().read(name, position, length);
    }

    @Override
    public void read(String name, long position, ByteBuffer target) throws IOException {
        store().read(name, position, target);
    }

    @Override
    public void list(String prefix, Consumer<StoredObject> sink) throws IOException {
        store().list(prefix, sink);
    }

    @Override
    public List<IncompleteUpload> incompleteUploads(String prefix) throws IOException {
        return store().incompleteUploads(prefix);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        store().delete(names);
    }

    @Override
    public void close() {
        ObjectStore known = opened.get();
        if (known != null)
            known.close();
    }
}
