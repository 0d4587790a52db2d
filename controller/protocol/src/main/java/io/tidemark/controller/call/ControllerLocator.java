package io.tidemark.controller.call;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Supplies the addresses at which a node connects to controllers. Called on the shard of the calls. */
@FunctionalInterface
public interface ControllerLocator {
    /** The address for the next connection to a controller, which may be unresolved; null if none is known. */
    @Nullable
    InetSocketAddress address(int nodeId);

    /** Called when the controller was not found at an address. */
    default void onUnreachable(int nodeId, InetSocketAddress address) {}
}
