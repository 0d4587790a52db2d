package io.tidemark.testing.cluster.liveness;

/**
 * The events that a cluster without faults should not have.
 *
 * @param isrExits how often a replica left an ISR while it was still assigned to the partition
 * @param fencings how often a broker that served was fenced
 * @param elections how often a partition got another leader, or got one after it had none; not if a reassignment
 *     asked for that
 * @param controllerElections how many leaders the quorum had after its first
 * @param isComplete false if the start of the metadata log was deleted, so that the counts may be too low
 */
public record Disruptions(int isrExits, int fencings, int elections, int controllerElections,
        boolean isComplete) {
    public static final Disruptions NONE = new Disruptions(0, 0, 0, 0, true);

    public Disruptions plus(Disruptions other) {
        return new Disruptions(isrExits + other.isrExits, fencings + other.fencings,
                elections + other.elections, controllerElections + other.controllerElections,
                isComplete && other.isComplete);
    }

    /** Returns the events after an earlier count of the same cluster. */
    public Disruptions since(Disruptions earlier) {
        return new Disruptions(isrExits - earlier.isrExits, fencings - earlier.fencings,
                elections - earlier.elections, controllerElections - earlier.controllerElections,
                isComplete && earlier.isComplete);
    }

    @Override
    public String toString() {
        return "%d ISR exits, %d fencings, %d elections of partition leaders, %d of controllers%s".formatted(
                isrExits, fencings, elections, controllerElections,
                isComplete ? "" : " (the start of the metadata log is missing)");
    }
}
