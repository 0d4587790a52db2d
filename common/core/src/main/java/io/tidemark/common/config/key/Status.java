package io.tidemark.common.config.key;

/** Whether setting a key has an effect. */
public enum Status {
    /** The value is used. */
    SERVED("works"),
    /** The value is checked, so that Kafka's files load, but nothing reads it. */
    NO_EFFECT("no effect");

    private final String label;

    Status(String label) {
        this.label = label;
    }

    /** The text on the reference page. */
    public String label() {
        return label;
    }
}
