package io.tidemark.broker.sim.failover;

import io.tidemark.sim.SeededRandomness;

/**
 * The configuration of a simulated cluster.
 *
 * @param directories the number of log directories of each broker
 * @param hasTails false to let the shards write for themselves, so that a disk that hangs stops them. That stands in for
 *     whatever else can: a read of a page that was just evicted, or a bug
 * @param ofControllers lines of the controllers' files
 * @param ofBrokers lines of the brokers' files
 */
record FailoverSetup(int directories, boolean hasTails, String ofControllers, String ofBrokers) {
    /** Returns the product's default times, with disks that depend on the seed. */
    static FailoverSetup of(long seed) {
        SeededRandomness random = new SeededRandomness(seed).fork("setup");
        return new FailoverSetup(1 + random.nextInt(2), random.oneIn(2), "", "");
    }

    /** Returns this setup with {@code min.acks=0}. */
    FailoverSetup withOwnAcks() {
        return withSettings(ofControllers, "min.acks=0\n" + ofBrokers);
    }

    FailoverSetup withSettings(String controllers, String brokers) {
        return new FailoverSetup(directories, hasTails, controllers, brokers);
    }
}
