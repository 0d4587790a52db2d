package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.ServerProcess;

/** Faults that can be injected into a node. */
enum Fault {
    /** Kills the process. */
    KILL {
        @Override
        void inject(Environment environment, int node) throws Exception {
            environment.process(node).kill();
        }

        @Override
        void remove(Environment environment, int node) throws Exception {
            environment.cluster().start(node);
        }
    },
    /** Suspends the process; all its connections stay open. */
    STOP {
        @Override
        void inject(Environment environment, int node) throws Exception {
            environment.process(node).hang();
        }

        @Override
        void remove(Environment environment, int node) throws Exception {
            environment.process(node).goOn();
        }
    },
    /** Sends SIGTERM and waits for the process to end. */
    TERM {
        @Override
        void inject(Environment environment, int node) throws Exception {
            int exit = environment.process(node).terminate();
            if (exit != 0 && exit != EXIT_BY_SIGTERM)
                throw new AssertionError("a node that was asked to end ended with " + exit);
        }

        @Override
        void remove(Environment environment, int node) throws Exception {
            environment.cluster().start(node);
        }
    },
    /** Cuts the network between the node and the other nodes; clients still reach it. */
    CUT {
        @Override
        void inject(Environment environment, int node) {
            environment.namespaces().cut(node, Namespaces.Cut.BOTH_WAYS);
        }
    },
    /** Drops the packets that the node sends to the other nodes. */
    CUT_FROM {
        @Override
        void inject(Environment environment, int node) {
            environment.namespaces().cut(node, Namespaces.Cut.FROM_NODE);
        }
    },
    /** Drops the packets that the other nodes send to the node. */
    CUT_TO {
        @Override
        void inject(Environment environment, int node) {
            environment.namespaces().cut(node, Namespaces.Cut.TO_NODE);
        }
    };

    /** The exit code of a JVM that does not handle SIGTERM, such as Kafka's. */
    private static final int EXIT_BY_SIGTERM = 143;

    /**
     * The cluster and the network in which a fault is injected.
     *
     * @param namespaces the network namespaces of the nodes for a network fault; otherwise of no nodes
     */
    record Environment(ServerCluster cluster, Namespaces namespaces) {
        ServerProcess process(int node) {
            return cluster.process(node);
        }
    }

    /** Injects the fault, and returns once it has taken effect. */
    abstract void inject(Environment environment, int node) throws Exception;

    /** Removes the fault. */
    void remove(Environment environment, int node) throws Exception {
        environment.namespaces().heal();
    }

    /** Whether this is a network fault. */
    boolean isCut() {
        return this == CUT || this == CUT_FROM || this == CUT_TO;
    }
}
