package io.tidemark.testing.faults.injection;

/** Kills a process of clients; another one takes its place at once. */
record KilledClients(int choice) implements ClusterFault {
    @Override
    public void inject(TestBed bed) throws Exception {
        bed.clients().replace(choice % bed.clients().count());
    }

    @Override
    public void heal(TestBed bed) {
        // The new process has begun already.
    }

    @Override
    public String toString() {
        return "kill -9 of a client process";
    }
}
