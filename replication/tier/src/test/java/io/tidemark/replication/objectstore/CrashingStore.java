package io.tidemark.replication.objectstore;

import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A broker's view of the store: its process crashes in some requests, after the store has carried them out. */
public final class CrashingStore implements ObjectStore {
    private final ObjectStore store;
    private final SimulatedDisk disk;
    private final BooleanSupplier crashes;

    /**
     * @param disk of the broker, whose crash ends the process
     * @param crashes returns whether the present request is the last one of the process
     */
    public CrashingStore(ObjectStore store, SimulatedDisk disk, BooleanSupplier crashes) {
        this.store = store;
        this.disk = disk;
        this.crashes = crashes;
    }

    private void requireAlive() throws IOException {
        if (disk.isCrashed())
            throw new IOException("the process has crashed");
    }

    private void maybeCrash() throws IOException {
        if (crashes.getAsBoolean())
            disk.processCrash();
        requireAlive();
    }

    @Override
    public void put(String name, Content content) throws IOException {
        requireAlive();
        store.put(name, content);
        maybeCrash();
    }

    @Override
    public ByteBuffer read(String name, long position, int length) throws IOException {
        requireAlive();
        return store.read(name, position, length);
    }

    @Override
    public void list(String prefix, Consumer<StoredObject> sink) throws IOException {
        requireAlive();
        store.list(prefix, sink);
    }

    @Override
    public List<IncompleteUpload> incompleteUploads(String prefix) throws IOException {
        requireAlive();
        return store.incompleteUploads(prefix);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        requireAlive();
        store.delete(names);
        maybeCrash();
    }

    @Override
    public void close() {
        // The store is shared.
    }
}
