package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.controller.call.HelloResponse;

/**
 * Finds the voter behind an endpoint of JRaft, which is only a name: the voter may be at another address by now. Safe
 * on any thread; never blocks.
 */
@FunctionalInterface
public interface VoterRoutes {
    /** The end of the host in a name that never was an address (RFC 6761); it is not looked up. */
    String NO_ADDRESS = ".invalid";

    /** Takes each name for the address. */
    VoterRoutes BY_NAME = name -> () -> name;

    /** Returns the route for the next connection to a voter. */
    Route to(Endpoint name);

    /** One attempt to connect to a voter. */
    @FunctionalInterface
    interface Route {
        /** The address to connect to. */
        Endpoint address();

        /** Whether the node that responds at the address is the voter. */
        default boolean leadsTo(HelloResponse peer) {
            return true;
        }

        /** Called when the connection is open; {@link #onClosed} follows. */
        default void onConnected(HelloResponse peer) {}

        /** Called when the open connection has closed. */
        default void onClosed() {}

        /** Called when no connection was opened. */
        default void onFailed() {}
    }
}
