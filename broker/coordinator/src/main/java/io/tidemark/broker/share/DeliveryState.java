package io.tidemark.broker.share;

/** What became of a record in a share group, as far as it is stored. */
public enum DeliveryState {
    /** It is to be delivered, for the first time or again. */
    AVAILABLE(0),
    /** A consumer has accepted it. */
    ACKNOWLEDGED(2),
    /** It is given up, and is being written to the dead-letter topic. */
    ARCHIVING(3),
    /** It is given up. */
    ARCHIVED(4);

    private final byte id;

    DeliveryState(int id) {
        this.id = (byte) id;
    }

    /** Returns the number in Kafka's records and requests. */
    public byte id() {
        return id;
    }

    /** Returns the state with a number. */
    public static DeliveryState of(byte id) {
        for (DeliveryState each : values()) {
            if (each.id == id)
                return each;
        }
        throw new IllegalArgumentException("Unknown delivery state " + id);
    }
}
