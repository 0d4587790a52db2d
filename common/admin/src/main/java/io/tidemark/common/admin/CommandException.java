package io.tidemark.common.admin;

import org.jspecify.annotations.Nullable;

/** A command failed; the message is written for the operator. */
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1L;

    public CommandException(String sentence) {
        super(sentence);
    }

    public CommandException(String sentence, @Nullable Throwable cause) {
        super(sentence, cause);
    }

    /** Keeps the thread's interrupt, and returns the failure of a command that was interrupted. */
    public static CommandException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new CommandException("Interrupted before completion", cause);
    }
}
