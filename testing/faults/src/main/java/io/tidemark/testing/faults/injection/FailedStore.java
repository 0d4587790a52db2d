package io.tidemark.testing.faults.injection;

/** Lets every request of the nodes to their object store fail. */
record FailedStore() implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.machines().store().fail();
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        bed.machines().store().repair();
    }

    @Override
    public String toString() {
        return "failure of the object store";
    }
}
