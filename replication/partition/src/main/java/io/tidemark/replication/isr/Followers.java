package io.tidemark.replication.isr;

import io.tidemark.replication.metadata.PartitionRegistration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The progress of all followers of one leader, in the order of the assigned replicas. Owned by the shard. */
final class Followers {
    private ReplicaProgress[] all = {};

    /** Invariant: exactly those of {@link #all} that are in the committed ISR. */
    private ReplicaProgress[] members = {};

    /** Applies a registration. Replicas that remain keep their progress, but one that joins is not judged by its past. */
    void assign(PartitionRegistration registration, long nowMs) {
        List<ReplicaProgress> before = Arrays.asList(members);
        all = registration.replicas().stream().filter(id -> id != registration.leader())
                .mapToObj(id -> Objects.requireNonNullElseGet(find(id), () -> new ReplicaProgress(id, nowMs)))
                .toArray(ReplicaProgress[]::new);
        members = Arrays.stream(all).filter(follower -> registration.isr().contains(follower.brokerId()))
                .toArray(ReplicaProgress[]::new);
        for (ReplicaProgress member : members) {
            if (!before.contains(member))
                member.resetLag(nowMs);
        }
    }

    /** The caller must not change the array, which spares each fetch an iterator. */
    ReplicaProgress[] all() {
        return all;
    }

    /** As {@link #all}, but only those in the committed ISR. */
    ReplicaProgress[] members() {
        return members;
    }

    @Nullable
    ReplicaProgress find(int brokerId) {
        for (ReplicaProgress follower : all) {
            if (follower.brokerId() == brokerId)
                return follower;
        }
        return null;
    }
}
