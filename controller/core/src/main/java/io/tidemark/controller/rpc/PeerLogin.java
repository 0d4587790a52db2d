package io.tidemark.controller.rpc;

/** The result of a peer's login at a controller's port. */
sealed interface PeerLogin {
    /**
     * The peer may connect, as far as its login is concerned.
     *
     * @param user the name that the peer has logged in with; empty if no login is required
     */
    record Accepted(String user) implements PeerLogin {}

    /**
     * The peer has not logged in, or has another password.
     *
     * @param sentence for the operator of the controller
     */
    record Refused(String sentence) implements PeerLogin {}
}
