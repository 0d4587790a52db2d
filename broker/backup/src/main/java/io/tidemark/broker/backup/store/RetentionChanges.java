package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.ArchivedObjectException;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The objects {@code retention/HISTORY/NUMBER-MS} in a store. One that cannot be read counts as absent. Safe on any thread. */
public record RetentionChanges(ObjectStore store, String history) {
    /** Only so many are read; without the others, points stay longer. */
    static final int MAX_CHANGES = 64;

    private static final int MAX_CHANGE_BYTES = 1 << 16;
    private static final Logger LOG = LoggerFactory.getLogger(RetentionChanges.class);

    /** An operator has decided that the points up to a number need to stay no longer than a time. */
    public record RetentionChange(int format, long lastNumber, long retentionMs) {}

    public void publish(long lastNumber, long retentionMs) throws IOException {
        RetentionChange change = new RetentionChange(JsonObject.FORMAT, lastNumber, retentionMs);
        store.putIfAbsent(nameOf(change), new JoinedContent(List.of(JsonObject.encode(change))));
    }

    /** Returns the changes with the highest numbers. */
    public List<RetentionChange> read() throws IOException {
        TreeSet<String> names = new TreeSet<>();
        store.list(folder(), object -> {
            if (names.add(object.name()) && names.size() > MAX_CHANGES)
                names.removeFirst();
        });
        List<RetentionChange> changes = new ArrayList<>();
        for (String name : names) {
            try {
                JsonObject.find(store, name, MAX_CHANGE_BYTES, RetentionChange.class)
                        .filter(each -> each.retentionMs() >= 0 && nameOf(each).equals(name))
                        .ifPresent(changes::add);
            } catch (DamagedObjectException | ArchivedObjectException e) {
                LOG.debug("Ignoring {}: {}", name, e.getMessage());
            }
        }
        return changes;
    }

    /** Deletes the changes that apply only to the points before a number. */
    void deleteBefore(long number) throws IOException {
        store.delete(read().stream().filter(each -> each.lastNumber() < number).map(this::nameOf).toList());
    }

    private String folder() {
        return "retention/" + history + "/";
    }

    private String nameOf(RetentionChange change) {
        return String.format(Locale.ROOT, "%s%012d-%d", folder(), change.lastNumber(), change.retentionMs());
    }
}
