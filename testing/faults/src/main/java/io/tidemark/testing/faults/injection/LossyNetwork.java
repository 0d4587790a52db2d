package io.tidemark.testing.faults.injection;

/** Drops some of the packets that a node receives. */
record LossyNetwork(int node, int percent) implements ClusterFault {
    @Override
    public void inject(TestBed bed) {
        bed.machines().configure(node, "iptables -w -I " + rule());
    }

    @Override
    public void heal(TestBed bed) {
        bed.machines().configure(node, "iptables -w -D " + rule());
    }

    private String rule() {
        return "INPUT -m statistic --mode random --probability 0.%02d -j DROP".formatted(percent);
    }

    @Override
    public String toString() {
        return "loss of " + percent + " % of what node " + node + " receives";
    }
}
