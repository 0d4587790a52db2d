package io.tidemark.replication.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.objectstore.BytesContent;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FaultyStoreTest {
    private static final Path ROOT = Path.of("/store");
    private static final BytesContent CONTENT = BytesContent.random(1, 10);

    private final SimulatedDisk disk = new SimulatedDisk(1);

    @BeforeEach
    void createTheDirectory() throws IOException {
        disk.createDirectories(ROOT);
    }

    @Test
    void anOutageFailsEverythingUntilItEnds() throws IOException {
        FaultyStore store = open(1);
        store.takeDown();
        assertThat(puts(store, "down", 10)).isZero();
        store.heal();
        store.failNext(3);
        assertThat(puts(store, "up", 10)).isEqualTo(7);
        assertThat(names(store)).hasSize(7);
        assertThat(store.failures()).isEqualTo(13);
    }

    @Test
    void aFailedPutMayHaveTakenEffect() throws IOException {
        FaultyStore store = open(1);
        store.failOneIn(2);
        int successes = puts(store, "a", 100);
        assertThat(store.failures()).isEqualTo(100 - successes).isBetween(30L, 70L);
        store.heal();
        assertThat(names(store)).hasSizeBetween(successes + 5, 95);
    }

    @Test
    void outagesLastForSeveralOperations() throws IOException {
        FaultyStore store = open(1);
        store.beginOutageOneIn(20, 30);
        assertThat(puts(store, "a", 1000)).isBetween(300, 900);
    }

    @Test
    void theSameSeedGivesTheSameFaults() throws IOException {
        List<List<String>> results = new ArrayList<>();
        for (int seed : List.of(5, 5, 6)) {
            FaultyStore store = open(seed);
            store.failOneIn(3);
            puts(store, "a", 50);
            store.heal();
            List<String> names = names(store);
            results.add(names);
            store.delete(names);
        }
        assertThat(results.get(1)).isEqualTo(results.get(0)).isNotEqualTo(results.get(2));
    }

    private static int puts(ObjectStore store, String prefix, int count) {
        int successes = 0;
        for (int i = 0; i < count; i++) {
            try {
                store.put(prefix + i, CONTENT);
                successes++;
            } catch (IOException expected) {
                assertThat(expected).hasMessage("simulated fault in the put of " + prefix + i);
            }
        }
        return successes;
    }

    private static List<String> names(ObjectStore store) throws IOException {
        List<String> names = new ArrayList<>();
        store.list("", (StoredObject each) -> names.add(each.name()));
        return names;
    }

    private FaultyStore open(long seed) throws IOException {
        return new FaultyStore(DirectoryStore.open(disk, ROOT, new SimulatedClock(), new SeededRandomness(1)),
                seed);
    }
}
