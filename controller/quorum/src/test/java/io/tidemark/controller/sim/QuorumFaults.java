package io.tidemark.controller.sim;

import io.tidemark.sim.SeededRandomness;

/**
 * The faults of a simulated quorum, beyond those that crashes and the network cause. Each {@code OneIn} is the mean
 * number of events of which one has the fault; {@link #NEVER} for none.
 *
 * @param busyOneIn a proposal is refused, as with JRaft's EBUSY, though later ones are accepted
 * @param failsYetCommitsOneIn a proposal is reported as failed, and its entry is written all the same
 * @param startsTwiceOneIn leadership is reported a second time in the same term
 * @param strayStopOneIn the end of leadership is reported to a node that never led, when it learns of a new term
 * @param lateOneIn a committed entry is applied late
 * @param maxLateMs the longest such delay, in milliseconds
 * @param snapshotEvery a node takes a snapshot after so many entries
 */
public record QuorumFaults(int busyOneIn, int failsYetCommitsOneIn, int startsTwiceOneIn, int strayStopOneIn,
        int lateOneIn, int maxLateMs, int snapshotEvery) {
    public static final int NEVER = Integer.MAX_VALUE;

    /** No faults beyond raft's own. */
    public static final QuorumFaults NONE = new QuorumFaults(NEVER, NEVER, NEVER, NEVER, NEVER, 0, 1_000);

    /** All faults that JRaft was seen to have, far more often. */
    public static final QuorumFaults FREQUENT = new QuorumFaults(40, 40, 3, 3, 20, 1_500, 8);

    /** Returns faults between the two, at random. */
    public static QuorumFaults random(SeededRandomness randomness) {
        return new QuorumFaults(oneIn(randomness, 30, 400), oneIn(randomness, 30, 400),
                oneIn(randomness, 2, 10), oneIn(randomness, 2, 10), oneIn(randomness, 10, 100),
                50 + randomness.nextInt(2_000), 5 + randomness.nextInt(100));
    }

    private static int oneIn(SeededRandomness randomness, int least, int most) {
        return randomness.oneIn(3) ? NEVER : least + randomness.nextInt(most - least);
    }

    /** Returns whether an event with a mean interval of {@code n} happens now. */
    static boolean happens(SeededRandomness randomness, int n) {
        return n != NEVER && randomness.oneIn(n);
    }
}
