package io.tidemark.controller.model;

import io.tidemark.sim.ConnectionEvents;

/** Accepts connections and expects no message. */
final class SilentConnection implements ConnectionEvents {
    @Override
    public void onMessage(Object message) {
        throw new AssertionError("nobody talks to brokers here: " + message);
    }

    @Override
    public void onClosed(String reason) {}
}
