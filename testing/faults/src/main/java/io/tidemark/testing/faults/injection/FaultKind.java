package io.tidemark.testing.faults.injection;

import io.tidemark.testing.faults.injection.DamagedSegment.Damage;
import io.tidemark.testing.faults.machine.Equipment;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/** The kinds of faults, each with its name on the command line: {@code kill-all} for {@link #KILL_ALL}. */
@SuppressWarnings("ImmutableEnumChecker") // The functions keep nothing, and the traits never change.
public enum FaultKind {
    KILL("kill -9 of one node", choices -> new KilledNodes(List.of(choices.node()))),
    KILL_MAJORITY("kill -9 of a majority", choices -> new KilledNodes(choices.majority())),
    KILL_ALL("kill -9 of all nodes", choices -> new KilledNodes(choices.shuffledNodes())),
    KILL_CLIENTS("kill -9 of a client process, and another one in its place",
            choices -> new KilledClients(choices.between(0, 1_000))),
    STOP("SIGTERM of one node", choices -> new StoppedNode(choices.node())),
    PAUSE("SIGSTOP of one node", choices -> new PausedNode(choices.node())),
    RESTART("all nodes are restarted one after the other",
            choices -> new RollingRestart(choices.shuffledNodes())),
    CUT("one node is cut off from the others", NetworkCut::isolation, Trait.FILTER),
    CUT_ONE_WAY("the same, in one direction only", NetworkCut::oneWay, Trait.FILTER),
    CUT_BRIDGE("two halves, and a node that reaches both", NetworkCut::bridge, Trait.FILTER),
    CUT_RINGS("each node receives from a different majority", NetworkCut::rings, Trait.FILTER),
    CUT_CLIENTS("clients do not reach one node, or any", NetworkCut::clients, Trait.FILTER),
    SLOW("a node can send little", choices -> new SlowNetwork(choices.node(), choices.between(100, 2_000)),
            Trait.RATE),
    LOSSY("packets to a node are lost", choices -> new LossyNetwork(choices.node(), choices.between(5, 40)),
            Trait.LOSS),
    DELAY("packets to a node arrive late",
            choices -> new DelayedNetwork(choices.node(), choices.between(20, 1_000)), Trait.DELAY),
    CLOCK("a node's wall clock jumps", WrongClock::jump, Trait.CLOCK),
    DRIFT("a node's wall clock is too fast or too slow", WrongClock::drift, Trait.CLOCK),
    DISK_FULL("a node's disk has no space left", choices -> new FullDisk(choices.node()), Trait.DISK,
            Trait.DAMAGE),
    DISK_ERROR("a node's disk fails", choices -> new FailedDisk(choices.node()), Trait.DISK, Trait.DAMAGE),
    DISK_STALL("writes to a node's disk block", choices -> new StalledDisks(List.of(choices.node())),
            Trait.DISK, Trait.FREEZE),
    DISK_STALL_ALL("writes to all disks block", choices -> new StalledDisks(choices.shuffledNodes()),
            Trait.DISK, Trait.FREEZE),
    POWER("power failure of one node, of a majority, or of all", PowerFailure::choose, Trait.DISK,
            Trait.POWER, Trait.DAMAGE),
    BLACKOUT("power failure of all nodes at once", choices -> new PowerFailure(choices.shuffledNodes()),
            Trait.DISK, Trait.POWER, Trait.DAMAGE),
    BLACKOUT_ONE_DOWN("the same; one node stays down until the others serve", PartialReturn::choose,
            Trait.DISK, Trait.POWER, Trait.DAMAGE, Trait.ALONE),
    FLIP("a bit flips in a closed segment of one node",
            choices -> DamagedSegment.choose(Damage.FLIPPED_BIT, choices), Trait.DAMAGE, Trait.REPAIR),
    TRUNCATE("a closed segment of one node loses its end",
            choices -> DamagedSegment.choose(Damage.TRUNCATED_FILE, choices), Trait.DAMAGE, Trait.REPAIR),
    ZERO("a page of a closed segment of one node is zeroed",
            choices -> DamagedSegment.choose(Damage.ZEROED_PAGE, choices), Trait.DAMAGE, Trait.REPAIR),
    REPLACE("a node is replaced by an empty one", choices -> new EmptiedNode(choices.node()), Trait.DAMAGE,
            Trait.TIDEMARK),
    VOTERS("a controller loses its vote and gets it back", choices -> new ChangedVoters(choices.controller()),
            Trait.TIDEMARK),
    STORE("the object store of the workload tiered fails", _ -> new FailedStore(), Trait.STORE,
            Trait.TIDEMARK),
    UPGRADE("all nodes are upgraded one after the other; see --upgrade-from",
            choices -> new RollingUpgrade(choices.shuffledNodes()), Trait.TIDEMARK),
    KILL_RACK("kill -9 of all nodes of a rack; see --racks", LostRack::killed, Trait.RACK),
    CUT_RACK("a rack is cut off from the others and from the clients", LostRack::cutOff, Trait.RACK,
            Trait.FILTER),
    POWER_RACK("power failure of a rack, which loses what it has not flushed", LostRack::withoutPower,
            Trait.RACK, Trait.DISK, Trait.POWER, Trait.DAMAGE);

    /** What distinguishes some kinds. */
    private enum Trait {
        /** Needs a clock for each node. */
        CLOCK,
        /** Needs a file system for each node. */
        DISK,
        /** Needs file systems whose writes can be blocked. */
        FREEZE,
        /** Needs file systems that can lose what was not synced. */
        POWER,
        /** Takes a whole rack away. */
        RACK,
        /** Needs a limit on the rate of a network. */
        RATE,
        /** Needs random loss of packets. */
        LOSS,
        /** Needs rules that drop packets. */
        FILTER,
        /** Needs a queue for packets. */
        DELAY,
        /** Needs an object store that can fail. */
        STORE,
        /** Loses or damages data on a disk, so it must not overlap with another one that does. */
        DAMAGE,
        /** The cluster must serve while it lasts, which another fault could prevent. */
        ALONE,
        /** Leaves damage that replicas repair by themselves, which Kafka's do not. */
        REPAIR,
        /** Uses what only Tidemark has. */
        TIDEMARK
    }

    private final String about;
    private final Function<Choices, ClusterFault> chooser;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    FaultKind(String about, Function<Choices, ClusterFault> chooser, Trait... traits) {
        this.about = about;
        this.chooser = chooser;
        this.traits.addAll(List.of(traits));
    }

    /** Its name on the command line. */
    public String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What it does, in a few words. */
    public String about() {
        return about;
    }

    /** Whether it belongs to a run without racks that names no kinds. */
    public boolean isUsual() {
        return !losesRack() && this != UPGRADE;
    }

    /** Whether it is a {@link LostRack}, which only a run with racks can have. */
    public boolean losesRack() {
        return traits.contains(Trait.RACK);
    }

    /** Whether it may damage the data of a node: all others must then be in sync. */
    public boolean damagesData() {
        return traits.contains(Trait.DAMAGE);
    }

    /** Whether it needs a round to itself, since the cluster must serve while it lasts. */
    public boolean comesAlone() {
        return losesRack() || traits.contains(Trait.ALONE);
    }

    /** Whether nodes lose what they have not synced. */
    public boolean cutsPower() {
        return traits.contains(Trait.POWER);
    }

    /** Whether Apache Kafka's nodes can be subjected to it. */
    public boolean isForKafka() {
        return !traits.contains(Trait.TIDEMARK) && !traits.contains(Trait.REPAIR);
    }

    /** What it needs on the machines. */
    public Set<Equipment> equipment() {
        Set<Equipment> equipment = EnumSet.noneOf(Equipment.class);
        for (Trait each : traits) {
            switch (each) {
                case CLOCK -> equipment.add(Equipment.CLOCKS);
                case DISK -> equipment.add(Equipment.DISKS);
                case FREEZE -> equipment.add(Equipment.DISK_FREEZE);
                case RATE -> equipment.add(Equipment.RATE_LIMITS);
                case LOSS -> equipment.add(Equipment.PACKET_LOSS);
                case FILTER -> equipment.add(Equipment.PACKET_FILTER);
                case DELAY -> equipment.add(Equipment.PACKET_DELAY);
                case STORE -> equipment.add(Equipment.STORE_SWITCH);
                case POWER -> equipment.add(Equipment.POWER_SWITCH);
                case ALONE, DAMAGE, RACK, REPAIR, TIDEMARK -> {
                    // They need nothing on the machines.
                }
            }
        }
        return equipment;
    }

    public ClusterFault choose(Choices choices) {
        return chooser.apply(choices);
    }
}
