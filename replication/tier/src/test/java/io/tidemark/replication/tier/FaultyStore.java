package io.tidemark.replication.tier;

import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Fails operations of another store, as set by a test or drawn from a seed: before they take effect, after it, or after
 * a part of it. Safe on any thread. The same seed and the same order of calls give the same faults.
 */
public final class FaultyStore implements ObjectStore {
    /** How much of a failed operation takes effect. */
    public enum Effect {
        NONE,
        /** A listing ends early; of several objects some are deleted; anything else takes no effect. */
        PART,
        ALL
    }

    private final ObjectStore store;
    private final SeededRandomness randomness;
    private int failOneIn;
    private int outageOneIn;
    private int longestOutage;
    private int remainingOutage;
    private boolean isDown;
    private long failures;
    private int shortListings;
    private UnaryOperator<List<StoredObject>> shortening = UnaryOperator.identity();

    public FaultyStore(ObjectStore store, long seed) {
        this.store = store;
        this.randomness = new SeededRandomness(seed).fork("store");
    }

    /** Fails one operation in {@code n}, drawn from the seed; 0 fails none. */
    public synchronized void failOneIn(int n) {
        failOneIn = n;
    }

    /** Begins an outage with one operation in {@code n}; it fails from 1 to {@code longest} operations. */
    public synchronized void beginOutageOneIn(int n, int longest) {
        outageOneIn = n;
        longestOutage = longest;
    }

    /** Fails the next {@code operations}, without effect. */
    public synchronized void failNext(int operations) {
        remainingOutage = operations;
    }

    /** Fails all operations until {@link #heal}, without effect. */
    public synchronized void takeDown() {
        isDown = true;
    }

    /** Lets the next {@code count} listings succeed with only those objects that a function leaves. */
    public synchronized void shortenListings(int count, UnaryOperator<List<StoredObject>> leaves) {
        shortListings = count;
        shortening = leaves;
    }

    /** Returns a listing without the last of its manifests. */
    public static List<StoredObject> withoutNewestManifest(List<StoredObject> listing) {
        List<StoredObject> left = new ArrayList<>(listing);
        listing.stream().filter(each -> each.name().contains("/" + ObjectNames.MANIFEST))
                .reduce((_, later) -> later).ifPresent(left::remove);
        return left;
    }

    private synchronized List<StoredObject> shortened(List<StoredObject> listing) {
        if (shortListings == 0)
            return listing;
        shortListings--;
        return shortening.apply(listing);
    }

    /** Ends all faults, present and future. */
    public synchronized void heal() {
        shortListings = 0;
        failOneIn = 0;
        outageOneIn = 0;
        remainingOutage = 0;
        isDown = false;
    }

    /** How many operations have failed, so that a test can tell that there were faults. */
    public synchronized long failures() {
        return failures;
    }

    @Override
    public void put(String name, Content content) throws IOException {
        Fault fault = next();
        if (fault.effect() == Effect.ALL)
            store.put(name, content);
        fault.raise("put of " + name);
    }

    @Override
    public ByteBuffer read(String name, long position, int length) throws IOException {
        next().raise("read of " + name);
        return store.read(name, position, length);
    }

    @Override
    public void list(String prefix, Consumer<StoredObject> sink) throws IOException {
        Fault fault = next();
        List<StoredObject> found = new ArrayList<>();
        if (fault.effect() != Effect.NONE)
            store.list(prefix, found::add);
        shortened(found.subList(0, fault.share(found.size()))).forEach(sink);
        fault.raise("listing of " + prefix);
    }

    @Override
    public List<IncompleteUpload> incompleteUploads(String prefix) throws IOException {
        next().raise("listing of uploads");
        return store.incompleteUploads(prefix);
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        Fault fault = next();
        store.delete(List.copyOf(names).subList(0, fault.share(names.size())));
        fault.raise("deletion of " + names);
    }

    @Override
    public void close() {
        store.close();
    }

    private synchronized Fault next() {
        if (outageOneIn > 0 && remainingOutage == 0 && randomness.oneIn(outageOneIn))
            remainingOutage = 1 + randomness.nextInt(longestOutage);
        boolean isOut = isDown || remainingOutage > 0;
        remainingOutage = Math.max(0, remainingOutage - 1);
        boolean isFailing = isOut || (failOneIn > 0 && randomness.oneIn(failOneIn));
        if (!isFailing)
            return new Fault(false, Effect.ALL, 0);
        failures++;
        Effect effect = isOut ? Effect.NONE : Effect.values()[randomness.nextInt(Effect.values().length)];
        return new Fault(true, effect, randomness.nextInt(Integer.MAX_VALUE));
    }

    /** The fate of one operation. */
    private record Fault(boolean isFailing, Effect effect, int draw) {
        /** How many of {@code count} objects the operation reaches. */
        int share(int count) {
            return switch (effect) {
                case NONE -> 0;
                case PART -> draw % (count + 1);
                case ALL -> count;
            };
        }

        void raise(String operation) throws IOException {
            if (isFailing)
                throw new IOException("simulated fault in the " + operation);
        }
    }
}
