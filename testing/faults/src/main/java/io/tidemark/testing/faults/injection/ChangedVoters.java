package io.tidemark.testing.faults.injection;

/** Takes a controller's vote away, and gives it back. */
record ChangedVoters(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        OperatorCommand.run(bed, node, "quorum", "remove", String.valueOf(node));
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        OperatorCommand.run(bed, node, "quorum", "add", "--config",
                bed.machines().properties(node).toString());
    }

    @Override
    public String toString() {
        return "removal of controller " + node + " from the voters";
    }
}
