package io.tidemark.testing.cluster;

import static io.tidemark.testing.cluster.SystemCommand.words;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The places on this machine where a cluster's nodes run: the address of each one, and how to start a process there. */
public interface NodeHosts extends NodeLauncher {
    /** Runs all nodes on the loopback interface. */
    NodeHosts LOOPBACK = new NodeHosts() {
        @Override
        public String address(int node) {
            return "127.0.0.1";
        }

        @Override
        public List<String> inside(int node, List<String> command) {
            return command;
        }
    };

    /** Returns the command that runs {@code command} in a node's place. */
    List<String> inside(int node, List<String> command);

    @Override
    default ServerProcess start(int node, List<String> command, Map<String, String> environment, Path output)
            throws IOException {
        return ServerProcess.start(inside(node, command), environment, output);
    }

    /** Makes a place drop the packets from another one. */
    default void block(int from, int to) {
        SystemCommand.run(inside(to, words("iptables -w -I INPUT -s " + address(from) + " -j DROP")));
    }
}
