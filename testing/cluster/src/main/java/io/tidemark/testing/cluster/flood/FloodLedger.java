package io.tidemark.testing.cluster.flood;

import java.util.function.IntPredicate;

/** The state of each record of a flood. The writers keep it in a file with a byte for each, which outlives a kill. */
public final class FloodLedger {
    static final byte UNSENT = 0;
    static final byte WAITING = 1;
    static final byte ACKNOWLEDGED = 2;
    static final byte FAILED = 3;

    private final byte[] states;

    FloodLedger(byte... states) {
        this.states = states;
    }

    /** Returns the ledger of a writer that has sent the records below {@code sent}. */
    public static FloodLedger of(int sent, IntPredicate isAcknowledged) {
        byte[] states = new byte[sent];
        for (int number = 0; number < sent; number++)
            states[number] = isAcknowledged.test(number) ? ACKNOWLEDGED : WAITING;
        return new FloodLedger(states);
    }

    byte state(int number) {
        return number >= 0 && number < states.length ? states[number] : UNSENT;
    }

    int sent() {
        return states.length - count(UNSENT);
    }

    public int acknowledged() {
        return count(ACKNOWLEDGED);
    }

    int count(byte state) {
        int count = 0;
        for (byte each : states)
            count += each == state ? 1 : 0;
        return count;
    }
}
