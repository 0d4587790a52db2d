package io.tidemark.controller.rpc;

/** A peer has sent bytes that are not a valid frame; the connection is closed. */
final class MalformedRpcFrame extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedRpcFrame(String what) {
        super(what);
    }
}
