package io.tidemark.cli.verify.history;

/** How an operation ended, as far as its client can know. */
public enum OperationResult {
    /** The server has confirmed it. */
    OK,
    /** It certainly had no effect, and never will. */
    FAILED,
    /** It may have had an effect, or may still have one, such as after a timeout. */
    UNKNOWN
}
