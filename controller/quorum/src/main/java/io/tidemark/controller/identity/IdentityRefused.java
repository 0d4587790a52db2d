package io.tidemark.controller.identity;

/**
 * A controller must not start with its configured identity. The message tells the operator the reason and the remedy.
 */
public final class IdentityRefused extends Exception {
    private static final long serialVersionUID = 1L;

    public IdentityRefused(String why) {
        super(why);
    }
}
