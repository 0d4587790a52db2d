package io.tidemark.common.config.key;

/** Whether setting a key has an effect. */
public enum Status {
    /** The value is used. */
    SERVED("works"),
    /** The value is checked, but has no effect yet. */
    ACCEPTED("accepted"),
    /** The value is checked, but there is nothing here that it could change. */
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
