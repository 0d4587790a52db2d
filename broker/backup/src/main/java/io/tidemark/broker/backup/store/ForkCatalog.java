package io.tidemark.broker.backup.store;

import io.tidemark.replication.objectstore.ArchivedObjectException;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The objects {@code forks/PARENT/HISTORY} in a store. One that cannot be read counts as absent. Safe on any thread. */
public record ForkCatalog(ObjectStore store) {
    /** Only so many of the newest forks of a history are read. */
    static final int MAX_FORKS = 32;

    private static final String FORKS = "forks/";
    private static final int MAX_FORK_BYTES = 1 << 16;
    private static final Logger LOG = LoggerFactory.getLogger(ForkCatalog.class);

    public void publish(HistoryFork fork) throws IOException {
        store.putIfAbsent(FORKS + fork.parentHistory() + "/" + fork.history(),
                new JoinedContent(List.of(JsonObject.encode(fork))));
    }

    /** Returns the fork with which a history has begun. */
    public Optional<HistoryFork> originOf(String history) throws IOException {
        return read(FORKS, name -> name.endsWith("/" + history)).stream().findFirst();
    }

    /** Returns the forks of the clusters that have left a history, newest first. */
    public List<HistoryFork> branchesOf(String history) throws IOException {
        return read(FORKS + history + "/", _ -> true);
    }

    /** Whether a quorum with this recovery id is another one than that which has begun a history. */
    public boolean isRecoveredSince(String history, long recoveryId) throws IOException {
        return recoveryId != 0 && originOf(history).filter(each -> each.recoveryId() == recoveryId).isEmpty();
    }

    private List<HistoryFork> read(String prefix, Predicate<String> isWanted) throws IOException {
        List<StoredObject> newest = new ArrayList<>();
        store.list(prefix, object -> {
            if (!isWanted.test(object.name()))
                return;
            newest.add(object);
            newest.sort(Comparator.comparingLong(StoredObject::modifiedMs).reversed());
            if (newest.size() > MAX_FORKS)
                newest.removeLast();
        });
        List<HistoryFork> forks = new ArrayList<>();
        for (StoredObject each : newest) {
            try {
                JsonObject.find(store, each.name(), MAX_FORK_BYTES, HistoryFork.class)
                        .filter(HistoryFork::hasValidNames).ifPresent(forks::add);
            } catch (DamagedObjectException | ArchivedObjectException e) {
                LOG.debug("Ignoring {}: {}", each.name(), e.getMessage());
            }
        }
        return forks;
    }
}
