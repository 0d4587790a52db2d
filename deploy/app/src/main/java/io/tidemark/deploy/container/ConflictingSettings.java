package io.tidemark.deploy.container;

/** The container has two sources of settings, and one of them would be ignored. */
public final class ConflictingSettings extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConflictingSettings(String sentence) {
        super(sentence);
    }
}
