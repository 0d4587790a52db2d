package io.tidemark.testing.faults.injection;

/** Replaces a node by an empty one, as operators do after the loss of a disk. */
record EmptiedNode(int node) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.nodes().holdDown(node);
        bed.machines().delete(node, bed.machines().logDirectory(node));
        if (isController(bed))
            OperatorCommand.run(bed, node, "quorum", "remove", String.valueOf(node));
        bed.nodes().release(node);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        if (isController(bed))
            OperatorCommand.run(bed, node, "quorum", "add", "--config",
                    bed.machines().properties(node).toString());
    }

    private boolean isController(TestBed bed) {
        return bed.machines().layout().controllers().contains(node);
    }

    @Override
    public String toString() {
        return "replacement of node " + node + " by an empty one";
    }
}
