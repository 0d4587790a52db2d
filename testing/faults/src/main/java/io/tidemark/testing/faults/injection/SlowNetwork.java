package io.tidemark.testing.faults.injection;

/** Limits what a node can send; what waits for its turn is delayed by up to 400 ms, and then lost. */
record SlowNetwork(int node, int kilobits) implements ClusterFault {
    @Override
    public void inject(TestBed bed) {
        bed.machines().configure(node,
                "tc qdisc add dev eth0 root tbf rate " + kilobits + "kbit burst 16kb latency 400ms");
    }

    @Override
    public void heal(TestBed bed) {
        bed.machines().configure(node, "tc qdisc del dev eth0 root");
    }

    @Override
    public String toString() {
        return "slow network of node " + node + ", " + kilobits + " kbit/s";
    }
}
