package io.tidemark.deploy.container;

/** The container has a file that must be used as it is, and other settings beside it. */
public final class ConflictingSettings extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConflictingSettings(String sentence) {
        super(sentence);
    }
}
