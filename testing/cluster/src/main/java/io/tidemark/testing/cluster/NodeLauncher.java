package io.tidemark.testing.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Starts the processes of a cluster's nodes, on this machine or elsewhere. */
public interface NodeLauncher {
    /** The address that a node listens on. */
    String address(int node);

    /** Starts a process in a node's place; its output is added to a file of this machine. */
    ServerProcess start(int node, List<String> command, Map<String, String> environment, Path output)
            throws IOException;

    /** Returns the lines of a node's properties file that give it these listeners, and others that its place needs. */
    default String listenerSettings(int node, String clientListener, String controllerListener) {
        return "listeners=" + clientListener + "," + controllerListener;
    }

    /** The same for a node that is a broker alone. */
    default String brokerListenerSettings(int node, String clientListener) {
        return "listeners=" + clientListener;
    }
}
