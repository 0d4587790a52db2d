package io.tidemark.testing.faults.injection;

import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.FaultWorkload;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Cuts the power of all nodes at the same moment, and restores it to all but one. The others must serve without that
 * node, although it may have been the last leader of a partition.
 */
record PartialReturn(List<Integer> nodes, int absent) implements ClusterFault {
    static PartialReturn choose(Choices choices) {
        return new PartialReturn(choices.shuffledNodes(), choices.broker());
    }

    @Override
    public void inject(TestBed bed) throws Exception {
        new PowerFailure(nodes).inject(bed);
        new PowerFailure(nodes.stream().filter(each -> each != absent).toList()).heal(bed);
    }

    /** The workload {@code topics} is exempt: it gives some partitions two replicas, of which one may be absent. */
    @Override
    public Optional<String> check(TestBed bed) throws IOException, InterruptedException {
        Optional<String> problem = bed.health().awaitWritableWithout(List.of(absent),
                ClusterHealth.RECOVERS_WITHIN);
        if (problem.isEmpty())
            problem = bed.clients().awaitService(each -> each != FaultWorkload.TOPICS);
        return problem.map(each -> "without node " + absent + " after a blackout, " + each);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        new PowerFailure(List.of(absent)).heal(bed);
    }

    @Override
    public String toString() {
        return "power failure of all nodes, after which node " + absent + " stays down";
    }
}
