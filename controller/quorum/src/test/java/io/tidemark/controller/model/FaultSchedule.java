package io.tidemark.controller.model;

import io.tidemark.sim.LinkLatency;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedNetwork;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Injects one fault after the other into nodes and network, as the seed determines, until it is stopped; then it
 * repairs everything. Each fault ends by itself after a while.
 */
final class FaultSchedule {
    enum Fault {
        KILL,
        STOP,
        PAUSE,
        ISOLATE,
        SPLIT,
        CUT_ONE_WAY,
        SLOW_LINK,
        BREAK_CONNECTIONS,
        CLOCK_JUMP
    }

    private final SimulatedShard shard;
    private final SeededRandomness randomness;
    private final SimulatedNetwork network;
    private final List<? extends FaultTarget> targets;

    /** The mean time between two faults, in milliseconds. */
    private final int paceMs;

    /** The longest duration of a fault, in milliseconds. */
    private final int maxMs;

    private final Map<Fault, Integer> injected = new EnumMap<>(Fault.class);
    private boolean over;

    FaultSchedule(SimulatedShard shard, SeededRandomness randomness, SimulatedNetwork network,
            List<? extends FaultTarget> targets) {
        this.shard = shard;
        this.randomness = randomness.fork("faults");
        this.network = network;
        this.targets = targets;
        this.paceMs = 100 + this.randomness.nextInt(3_000);
        this.maxMs = 500 + this.randomness.nextInt(6_000);
    }

    void begin() {
        shard.schedule(randomness.nextInt(2 * paceMs), () -> {
            if (!over) {
                inject();
                begin();
            }
        });
    }

    /** Ends all faults: all nodes run and reach each other. */
    void end() {
        over = true;
        network.healAll();
        for (FaultTarget each : targets) {
            each.resume();
            if (!each.isUp())
                each.start();
        }
    }

    /** Returns how often each fault was injected. */
    Map<Fault, Integer> done() {
        return injected;
    }

    private FaultTarget anyone() {
        return targets.get(randomness.nextInt(targets.size()));
    }

    private void inject() {
        Fault fault = Fault.values()[randomness.nextInt(Fault.values().length)];
        injected.merge(fault, 1, Integer::sum);
        FaultTarget target = anyone();
        switch (fault) {
            case KILL -> {
                target.kill();
                later(() -> {
                    if (!target.isUp())
                        target.start();
                });
            }
            case STOP -> target.stop();
            case PAUSE -> {
                target.pause();
                later(target::resume);
            }
            case ISOLATE -> separate(Set.of(target.host()));
            case SPLIT -> separate(half());
            case CUT_ONE_WAY -> {
                SimulatedHost to = anyone().host();
                network.cut(target.host(), to);
                later(() -> network.heal(target.host(), to));
            }
            case SLOW_LINK -> {
                SimulatedHost to = anyone().host();
                network.setLatency(target.host(), to, LinkLatency.SLOW);
                later(() -> network.setLatency(target.host(), to, LinkLatency.SAME_ROOM));
            }
            case BREAK_CONNECTIONS -> network
                    .breakConnections(each -> each.local().equals(target.host()) && randomness.oneIn(2));
            case CLOCK_JUMP -> target.clock().jumpWallMs(randomness.nextInt(200_000) - 100_000L);
        }
    }

    private void later(Runnable end) {
        shard.schedule(randomness.oneIn(3) ? randomness.nextInt(200) : randomness.nextInt(maxMs), () -> {
            if (!over)
                end.run();
        });
    }

    private Set<SimulatedHost> half() {
        List<SimulatedHost> some = new ArrayList<>();
        for (FaultTarget each : targets) {
            if (randomness.oneIn(2))
                some.add(each.host());
        }
        return Set.copyOf(some);
    }

    private void separate(Set<SimulatedHost> some) {
        network.isolate(some);
        later(() -> network.rejoin(some));
    }
}
