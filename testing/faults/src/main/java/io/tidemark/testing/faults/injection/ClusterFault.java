package io.tidemark.testing.faults.injection;

/**
 * A fault with all choices made. Its text says what it does, as in "kill -9 of node 2". Other faults may begin and end
 * meanwhile.
 */
public interface ClusterFault {
    /** Injects the fault, and returns once it has taken effect. */
    void inject(TestBed bed) throws Exception;

    /** Removes the fault. */
    void heal(TestBed bed) throws Exception;
}
