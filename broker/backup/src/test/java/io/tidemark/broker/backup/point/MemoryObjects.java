package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.objectstore.ArchivedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A store in memory that refuses to overwrite, counts uploads, and can fail or hide objects from its listings. */
public final class MemoryObjects implements ObjectStore {
    public final NavigableMap<String, byte[]> objects = new TreeMap<>();
    public Predicate<String> isListed = _ -> true;
    public final Map<String, Long> modifiedMs = new HashMap<>();
    public final Set<String> archived = new HashSet<>();
    public int reads;
    int uploads;
    int uploadsUntilFailure = Integer.MAX_VALUE;

    public long bytes() {
        return objects.values().stream().mapToLong(each -> each.length).sum();
    }

    @Override
    public void put(String name, ObjectStore.Content content) throws IOException {
        if (uploadsUntilFailure-- == 0)
            throw new IOException("The store is away.");
        uploads++;
        byte[] bytes = new byte[(int) content.size()];
        int half = bytes.length / 2;
        content.read(ByteBuffer.wrap(bytes, 0, half), 0);
        content.read(ByteBuffer.wrap(bytes, half, bytes.length - half), half);
        assertThat(objects.put(name, bytes)).as("the earlier content of %s", name).isNull();
    }

    @Override
    public ByteBuffer read(String name, long position, int length) throws IOException {
        reads++;
        if (archived.contains(name))
            throw new ArchivedObjectException(name);
        byte[] bytes = objects.get(name);
        if (bytes == null)
            throw new NoSuchFileException(name);
        return ByteBuffer.wrap(Arrays.copyOfRange(bytes, (int) Math.min(position, bytes.length),
                (int) Math.min(position + length, bytes.length)));
    }

    @Override
    public void list(String prefix, Consumer<ObjectStore.StoredObject> sink) {
        objects.forEach((name, bytes) -> {
            if (name.startsWith(prefix) && isListed.test(name))
                sink.accept(new ObjectStore.StoredObject(name, bytes.length,
                        modifiedMs.getOrDefault(name, 0L), archived.contains(name)));
        });
    }

    @Override
    public List<ObjectStore.IncompleteUpload> incompleteUploads(String prefix) {
        return List.of();
    }

    @Override
    public void delete(Collection<String> names) {
        names.forEach(objects::remove);
    }

    @Override
    public void close() {}
}
