package io.tidemark.testing.faults.injection;

import io.tidemark.testing.faults.machine.ClusterLayout.Rack;

/**
 * Takes all nodes of a rack away at once.
 *
 * @param cause the fault that does it
 */
public record LostRack(Rack rack, ClusterFault cause) implements ClusterFault {
    static LostRack killed(Choices choices) {
        Rack rack = choices.rack();
        return new LostRack(rack, new KilledNodes(rack.nodes()));
    }

    /** As when the rack's switch fails, the clients do not reach it either. */
    static LostRack cutOff(Choices choices) {
        Rack rack = choices.rack();
        return new LostRack(rack, NetworkCut.around(rack.nodes(), rack.outside(choices.machines())));
    }

    static LostRack withoutPower(Choices choices) {
        Rack rack = choices.rack();
        return new LostRack(rack, new PowerFailure(rack.nodes()));
    }

    @Override
    public void inject(TestBed bed) throws Exception {
        cause.inject(bed);
    }

    @Override
    public void heal(TestBed bed) throws Exception {
        cause.heal(bed);
    }

    @Override
    public String toString() {
        return "loss of rack " + rack.name() + " by a " + cause;
    }
}
