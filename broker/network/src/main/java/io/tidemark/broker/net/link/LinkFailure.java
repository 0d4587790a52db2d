package io.tidemark.broker.net.link;

/**
 * Why a request in a {@link RequestQueue} has no response.
 *
 * @param why a clause such as "connection closed by the peer"
 */
public record LinkFailure(FailureKind kind, String why) {
    /** What has happened to the request. Only an {@link #UNANSWERED} one may have had its effect. */
    public enum FailureKind {
        UNSENT,
        UNANSWERED,
        /** The broker does not let this node act for its users. */
        REFUSED,
        /** The pool may open no further link for the user. */
        NO_ROOM
    }
}
