package io.tidemark.common.config.key;

/** A text that must not appear in logs, messages or responses; only {@link #reveal} returns it. */
public final class Secret {
    /** The text that is shown instead. */
    public static final String HIDDEN = "[hidden]";

    private final String text;

    public Secret(String text) {
        this.text = text;
    }

    /** The text itself, for opening a key store or checking a password. */
    public String reveal() {
        return text;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Secret secret && secret.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return HIDDEN;
    }
}
