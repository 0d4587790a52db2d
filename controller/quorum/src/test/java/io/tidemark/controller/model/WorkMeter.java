package io.tidemark.controller.model;

import com.google.protobuf.Message;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of methods in each task of a simulation ({@link LevelCost}), and keeps the task's shard busy for a
 * time that follows from them. So work is not free, and a run is still the same on every machine. Adds up the work of
 * the active controller, whose CPU time it also measures.
 */
final class WorkMeter {
    /** The simulated time of a call; about what the campaign measures in long sweeps. */
    static final long NANOS_PER_CALL = 15;
    /** The simulated time that a controller needs to send a response, and one more nanosecond for each byte. */
    private static final long NANOS_PER_RESPONSE = 20_000;
    /** Shorter times are collected, which saves the simulation a timer for each task. */
    private static final long LEAST_PAUSE_NANOS = 200_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** What a task of the active controller was for. */
    enum Purpose {
        /** Decisions and sweeps on the controller's shard, and everything that has no other purpose. */
        DECIDING,
        /** The quorum, and the replay of what it has committed. */
        COMMITTING,
        /** The steps of the automatic balance, with its plans. */
        BALANCING,
        /** Heartbeats of brokers. */
        HEARTBEATS,
        /** Pulls of entries by brokers. */
        SERVING,
        /** Pieces of snapshots for brokers. */
        SENDING_SNAPSHOTS
    }

    /** An amount of work. */
    record Effort(long calls, long cpuNanos) {
        static final Effort NONE = new Effort(0, 0);

        Effort plus(Effort other) {
            return new Effort(calls + other.calls, cpuNanos + other.cpuNanos);
        }

        Effort minus(Effort other) {
            return new Effort(calls - other.calls, cpuNanos - other.cpuNanos);
        }

        Effort max(Effort other) {
            return new Effort(Math.max(calls, other.calls), Math.max(cpuNanos, other.cpuNanos));
        }

        private static Effort now() {
            return new Effort(LevelCost.calls(), THREADS.getCurrentThreadCpuTime());
        }
    }

    /** The work of active controllers during some time. */
    static final class Account {
        private final Map<Purpose, Effort> sums = new EnumMap<>(Purpose.class);
        private Effort longestStep = Effort.NONE;
        private long heartbeats;

        Effort of(Purpose... purposes) {
            return Stream.of(purposes).map(each -> sums.getOrDefault(each, Effort.NONE))
                    .reduce(Effort.NONE, Effort::plus);
        }

        long heartbeats() {
            return heartbeats;
        }

        /** Returns the longest task of the controller's shard, for which heartbeats have to wait. */
        Effort longestStep() {
            return longestStep;
        }
    }

    private final List<ModelControllerNode> controllers;
    /** Weak, so that the images of dead processes are collected. */
    private final Map<SimulatedShard, Long> owedNanos = new WeakHashMap<>();
    private Account account = new Account();
    // Of the running task
    private Purpose purpose = Purpose.DECIDING;
    private Effort excluded = Effort.NONE;
    private long extraNanos;

    WorkMeter(SimulatedScheduler scheduler, List<ModelControllerNode> controllers) {
        this.controllers = controllers;
        scheduler.intercept(this::run);
    }

    /** Returns a new account, which gets all further work. */
    Account openAccount() {
        account = new Account();
        return account;
    }

    /** Runs code of the test within a task, at no cost. */
    void exclude(Runnable ofTest) {
        Effort before = Effort.now();
        ofTest.run();
        excluded = excluded.plus(Effort.now().minus(before));
    }

    /** Lets the running task take as much longer as so many calls would. */
    void charge(long calls) {
        extraNanos += calls * NANOS_PER_CALL;
    }

    /** Returns a controller's port whose responses take time, and show the purpose of their tasks. */
    CallServer observe(CallServer server) {
        return new CallServer() {
            @Override
            public void onCall(CallerConnection connection, Message request, Consumer<Message> reply) {
                if (request instanceof PullRequest)
                    purpose = Purpose.SERVING;
                else if (isHeartbeat(request))
                    purpose = Purpose.HEARTBEATS;
                server.onCall(connection, request, response -> {
                    onResponse(response);
                    reply.accept(response);
                });
            }

            @Override
            public void onClosed(CallerConnection connection) {
                server.onClosed(connection);
            }
        };
    }

    private static boolean isHeartbeat(Message request) {
        return request instanceof ForwardRequest forwarded
                && forwarded.getApiKey() == ApiKeys.BROKER_HEARTBEAT.id;
    }

    private void onResponse(Message response) {
        extraNanos += NANOS_PER_RESPONSE + response.getSerializedSize();
        if (response instanceof PullResponse pulled)
            purpose = pulled.hasSnapshot() ? Purpose.SENDING_SNAPSHOTS : Purpose.SERVING;
    }

    private void run(SimulatedShard shard, Runnable task) {
        purpose = Purpose.DECIDING;
        excluded = Effort.NONE;
        extraNanos = 0;
        ModelControllerNode node = controllerOf(shard);
        // Reading the CPU time is a system call, which the many tasks of brokers do without.
        Effort before = node == null ? new Effort(LevelCost.calls(), 0) : Effort.now();
        task.run();
        Effort after = node == null ? new Effort(LevelCost.calls(), 0) : Effort.now();
        Effort spent = after.minus(before).minus(excluded);
        if (node != null && node.isActive())
            book(shard, Objects.requireNonNull(node.incarnation()), spent);
        if (node != null || shard.toString().startsWith(ScaleBroker.NAME))
            occupy(shard, spent.calls * NANOS_PER_CALL + extraNanos);
    }

    private @Nullable ModelControllerNode controllerOf(SimulatedShard shard) {
        for (ModelControllerNode each : controllers) {
            if (shard.process().equals(each.process()))
                return each;
        }
        return null;
    }

    private void book(SimulatedShard shard, ModelControllerNode.Incarnation active, Effort spent) {
        if (shard.equals(active.shard))
            account.longestStep = account.longestStep.max(spent);
        else
            purpose = shard.toString().endsWith("-balance") ? Purpose.BALANCING : Purpose.COMMITTING;
        account.heartbeats += purpose == Purpose.HEARTBEATS ? 1 : 0;
        account.sums.merge(purpose, spent, Effort::plus);
    }

    private void occupy(SimulatedShard shard, long nanos) {
        long owed = owedNanos.merge(shard, nanos, Long::sum);
        if (owed < LEAST_PAUSE_NANOS)
            return;
        owedNanos.put(shard, 0L);
        shard.occupy(owed);
    }
}
