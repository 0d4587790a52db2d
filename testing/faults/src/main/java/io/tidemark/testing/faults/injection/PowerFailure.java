package io.tidemark.testing.faults.injection;

import java.util.List;

/** Cuts the power of nodes at the same moment: they end, and their disks lose what was not synced. */
record PowerFailure(List<Integer> nodes) implements ClusterFault {
    static PowerFailure choose(Choices choices) {
        return new PowerFailure(switch (choices.between(0, 2)) {
            case 0 -> List.of(choices.node());
            case 1 -> choices.majority();
            default -> choices.shuffledNodes();
        });
    }

    @Override
    public void inject(TestBed bed) throws Exception {
        bed.nodes().holdDown(nodes, running -> bed.machines().disks().cutPower(nodes,
                running.stream().map(node -> bed.machines().process(node).pid()).toList()));
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        for (int node : nodes) {
            bed.machines().disks().restart(node);
            bed.nodes().release(node);
        }
    }

    @Override
    public String toString() {
        return "power failure of " + Choices.names(nodes);
    }
}
