package io.tidemark.testing.faults.injection;

import java.io.IOException;
import java.util.Optional;

/**
 * A fault with all choices made. Its text says what it does, as in "kill -9 of node 2". Other faults may begin and end
 * meanwhile.
 */
public interface ClusterFault {
    /** Returns why the fault would have no effect at present, if that is so. */
    default Optional<String> obstacle(TestBed bed) throws IOException {
        return Optional.empty();
    }

    /** Injects the fault, and returns once it has taken effect. */
    void inject(TestBed bed) throws Exception;

    /** Waits for what the cluster must do while the fault lasts, and returns the promise that it has broken, if any. */
    default Optional<String> check(TestBed bed) throws IOException, InterruptedException {
        return Optional.empty();
    }

    /** Removes the fault. */
    void heal(TestBed bed) throws Exception;
}
