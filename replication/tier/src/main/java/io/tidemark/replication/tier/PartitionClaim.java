package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.LEADER;
import static io.tidemark.replication.tier.ObjectNames.OWNER;
import static io.tidemark.replication.tier.ObjectNames.epochOf;

import io.tidemark.common.id.RestoredTopic;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.objectstore.StoreWriter;
import io.tidemark.replication.objectstore.StoreWriter.Token;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The right of one leader epoch to write into a partition's folder. Two objects with the same content record it:
 *
 * <ul>
 *   <li>{@code leader-LEADEREPOCH} is created only if it is absent, so an epoch has one writer. Earlier releases know only
 *       this object, and leave it empty.
 *   <li>{@code owner} is replaced by each leader, and read by name, so a listing cannot hide a successor. Its name sorts
 *       last: a listing that has it was not cut off.
 * </ul>
 *
 * <p>Blocks.
 */
public record PartitionClaim(ObjectStore store, StoreWriter writer, String folder, int leaderEpoch) {
    private static final int MAX_BYTES = 4_096;

    /** The content of a claim of an earlier release. */
    private static final ByteBuffer WITHOUT_TOKEN = ByteBuffer.wrap(new byte[] {'{', '}'}).asReadOnlyBuffer();

    /** The content of both objects. */
    public record Owner(int format, int leaderEpoch, Token token) {}

    /** Reads who has claimed a folder last. */
    public static Optional<Owner> ownerOf(ObjectStore store, String folder) throws IOException {
        return JsonObject.find(store, folder + OWNER, MAX_BYTES, Owner.class);
    }

    /** Reads the claim of an epoch; returns nothing for one of an earlier release. */
    static Optional<Owner> claimantOf(ObjectStore store, String name) throws IOException {
        ByteBuffer stored = store.read(name, 0, MAX_BYTES);
        return stored.equals(WITHOUT_TOKEN) ? Optional.empty()
                : Optional.of(JsonObject.decode(name, stored, Owner.class));
    }

    /** Returns whether a later leader or another cluster owns the folder. */
    public boolean isSuperseded() throws IOException {
        Optional<Owner> owner = ownerOf(store, folder);
        return owner.isPresent() && (owner.get().leaderEpoch > leaderEpoch || isForeign(owner.get()));
    }

    /** A leader of an earlier release deletes the claim of its predecessor, but does not replace {@code owner}. */
    private boolean isForeign(Owner owner) throws IOException {
        return !writer.isOwn(owner.token) && writer.isOfAnotherCluster(owner.token)
                && store.exists(folder + ObjectNames.leader(owner.leaderEpoch));
    }

    /**
     * Claims the folder, and lists it afterwards.
     *
     * @param mayRestore whether the leader has no records, and so may be the first one of a restored topic
     * @throws ReplacedLeaderException if a later leader or another cluster owns the folder
     */
    PartitionFolder acquire(boolean mayRestore) throws IOException {
        Owner own = new Owner(JsonObject.FORMAT, leaderEpoch, writer.verify());
        Optional<Owner> before = ownerOf(store, folder);
        if (before.isPresent())
            requireSuccessorOf(before.get(), mayRestore);
        else if (!mayRestore)
            requireOwnTopic();
        String name = folder + ObjectNames.leader(leaderEpoch);
        store.putIfAbsent(name, Contents.of(JsonObject.encode(own)));
        Optional<Owner> claimant = claimantOf(store, name);
        if (claimant.isPresent())
            requireOwn(claimant.get());
        store.put(folder + OWNER, Contents.of(JsonObject.encode(own)));
        return list();
    }

    private void requireSuccessorOf(Owner before, boolean mayRestore) throws IOException {
        if (before.leaderEpoch >= leaderEpoch)
            requireOwn(before);
        else if (!(mayRestore && RestoredTopic.isBetween(before.leaderEpoch, leaderEpoch))
                && isForeign(before))
            throw replacedBy(before);
    }

    /** A cluster must not add partitions to a topic that another one has restored. */
    private void requireOwnTopic() throws IOException {
        String first = folder.replaceFirst("\\d+/$", "0/");
        Optional<Owner> owner = first.equals(folder) ? Optional.empty() : ownerOf(store, first);
        if (owner.isPresent() && new PartitionClaim(store, writer, first, leaderEpoch).isForeign(owner.get()))
            throw replacedBy(owner.get());
    }

    private void requireOwn(Owner owner) throws ReplacedLeaderException {
        if (owner.leaderEpoch != leaderEpoch || !writer.isOwn(owner.token))
            throw replacedBy(owner);
    }

    private ReplacedLeaderException replacedBy(Owner owner) {
        String who = RestoredTopic.isBetween(leaderEpoch, owner.leaderEpoch)
                ? "a cluster that has restored the topic"
                : owner.leaderEpoch > leaderEpoch ? "a later leader" : "another cluster";
        return new ReplacedLeaderException(
                "%s is owned by %s (cluster id %s, leader epoch %s)".formatted(folder, who,
                        owner.token.clusterId(), owner.leaderEpoch));
    }

    /** Fails unless {@code owner} still names this leader. */
    void requireOwner() throws IOException {
        writer.requireNotReplaced();
        requireOwn(ownerOf(store, folder)
                .orElseThrow(
                        () -> new ReplacedLeaderException("the object " + folder + OWNER + " was deleted")));
    }

    /** Fails unless this is still the last claim, also among those of earlier releases. */
    void requireLast() throws IOException {
        requireOwner();
        requireLastIn(PartitionFolder.list(store, folder, LEADER));
    }

    /** Lists the folder. Fails if the listing lacks the objects of this claim, or has a later one. */
    PartitionFolder list() throws IOException {
        PartitionFolder listing = PartitionFolder.list(store, folder, "");
        requireLastIn(listing);
        requireListed(listing, OWNER);
        return listing;
    }

    private void requireLastIn(PartitionFolder listing) throws IOException {
        Optional<String> last = listing.last(LEADER);
        if (last.isPresent() && epochOf(last.get()) > leaderEpoch)
            throw new ReplacedLeaderException("a later leader has written " + folder + last.get());
        requireListed(listing, ObjectNames.leader(leaderEpoch));
    }

    private void requireListed(PartitionFolder listing, String name) throws IOException {
        if (listing.names().contains(name))
            return;
        if (!store.exists(folder + name))
            throw new ReplacedLeaderException("the object " + folder + name + " was deleted");
        throw new IOException("The listing of " + folder + " is incomplete: it lacks the object " + name
                + ", which exists. The store must list each object as soon as it is written.");
    }
}
