package io.tidemark.testing.faults.injection;

import java.io.IOException;
import java.util.Locale;

/** Sets the wall clock of a node by some seconds, and lets it run at another rate. */
record WrongClock(int node, int seconds, double rate) implements ClusterFault {
    /** Less than an hour, after which topics, groups and producers may expire. */
    private static final int MAX_SECONDS = 1_800;

    private static final double MAX_DRIFT = 0.2;

    static WrongClock jump(Choices choices) {
        return new WrongClock(choices.node(), choices.between(-MAX_SECONDS, MAX_SECONDS), 1);
    }

    static WrongClock drift(Choices choices) {
        return new WrongClock(choices.node(), 0, 1 + choices.random().nextDouble(-MAX_DRIFT, MAX_DRIFT));
    }

    @Override
    public void inject(TestBed bed) throws IOException {
        bed.machines().clocks().set(node, seconds, rate);
    }

    @Override
    public void heal(TestBed bed) throws IOException {
        bed.machines().clocks().reset(node);
    }

    @Override
    public String toString() {
        return seconds == 0
                ? String.format(Locale.ROOT, "clock of node %d at %.2f times its speed", node, rate)
                : String.format(Locale.ROOT, "clock of node %d set by %+d s", node, seconds);
    }
}
