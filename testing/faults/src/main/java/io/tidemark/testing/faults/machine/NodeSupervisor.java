package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the nodes running, as a supervisor of services does: it starts a node again that has ended by itself, but not
 * while a fault holds it down. Several faults may hold a node down at once. Thread-safe.
 */
public final class NodeSupervisor implements AutoCloseable {
    private static final int CHECK_MS = 500;
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(20);

    /** The most unexpected ends that are kept; a node that cannot start would add one each time. */
    private static final int MAX_ENDS = 100;

    private static final long MAX_OUTPUT_BYTES = 64L << 20;

    /** A node that has ended although no fault accounts for it. */
    public record UnexpectedEnd(int node, int exitCode, long atNanos) {}

    private static final class Node {
        private final int number;
        private int holds = 1;
        private int pauses;
        private boolean mayEnd;

        Node(int number) {
            this.number = number;
        }
    }

    private final Machines machines;
    private final List<Node> nodes = new ArrayList<>();
    private final List<UnexpectedEnd> ends = new ArrayList<>();
    private final Thread checks;
    private volatile boolean isClosed;

    public NodeSupervisor(Machines machines) {
        this.machines = machines;
        for (int node = 1; node <= machines.nodes(); node++)
            nodes.add(new Node(node));
        checks = Thread.ofPlatform().name("supervisor").daemon().start(this::check);
    }

    /**
     * Starts a node that nothing else holds down. Each node is held down at first, and after each {@link #holdDown}.
     */
    public void release(int number) throws Exception {
        Node node = nodes.get(number - 1);
        synchronized (node) {
            if (--node.holds == 0)
                machines.launch(number);
        }
    }

    /** Kills a node with SIGKILL, and keeps it down until {@link #release} is called as often. */
    public void holdDown(int number) throws Exception {
        Node node = nodes.get(number - 1);
        synchronized (node) {
            if (node.holds++ == 0)
                machines.process(number).kill();
        }
    }

    /**
     * Does the same with several nodes, after {@code before} was run with the numbers of those that still run. No node
     * starts or ends meanwhile.
     */
    public void holdDown(List<Integer> numbers, Consumer<List<Integer>> before) throws Exception {
        holdDown(numbers.stream().sorted().iterator(), new ArrayList<>(), before);
    }

    private void holdDown(Iterator<Integer> numbers, List<Integer> running, Consumer<List<Integer>> before)
            throws Exception {
        if (!numbers.hasNext()) {
            before.accept(running);
            return;
        }
        Node node = nodes.get(numbers.next() - 1);
        synchronized (node) {
            if (node.holds == 0 && machines.process(node.number).isAlive())
                running.add(node.number);
            holdDown(numbers, running, before);
            if (node.holds++ == 0)
                machines.process(node.number).kill();
        }
    }

    /** The same with SIGTERM. */
    public void stop(int number) throws Exception {
        Node node = nodes.get(number - 1);
        synchronized (node) {
            if (node.holds++ == 0)
                machines.process(number).terminate(ENDS_WITHIN);
        }
    }

    /** Suspends a node if it runs. */
    public void pause(int number) throws Exception {
        Node node = nodes.get(number - 1);
        synchronized (node) {
            if (node.pauses++ == 0 && machines.process(number).isAlive())
                machines.process(number).hang();
        }
    }

    /** Resumes a node, if it still runs, when {@link #pause} was undone as often as it was called. */
    public void resume(int number) throws Exception {
        Node node = nodes.get(number - 1);
        synchronized (node) {
            if (--node.pauses == 0 && machines.process(number).isAlive())
                machines.process(number).goOn();
        }
    }

    /** Sets whether a node may end by itself, as it does when its disk fails. It is then not started again. */
    public void allowEnd(int number, boolean mayEnd) {
        Node node = nodes.get(number - 1);
        synchronized (node) {
            node.mayEnd = mayEnd;
        }
    }

    /** The nodes that have ended although no fault accounts for it. */
    public List<UnexpectedEnd> unexpectedEnds() {
        synchronized (ends) {
            return List.copyOf(ends);
        }
    }

    private void check() {
        try {
            while (!isClosed) {
                for (Node node : nodes) {
                    check(node);
                    limitOutput(node.number);
                }
                Pause.ms(CHECK_MS);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            throw new IllegalStateException("Failed to restart a node", e);
        }
    }

    /** Cuts the output of a node that writes too much of it. The process goes on at the new end of the file. */
    private void limitOutput(int node) throws IOException {
        if (!Files.exists(machines.output(node)))
            return;
        try (FileChannel output = FileChannel.open(machines.output(node), StandardOpenOption.WRITE)) {
            if (output.size() > MAX_OUTPUT_BYTES)
                output.truncate(MAX_OUTPUT_BYTES / 2);
        }
    }

    private void check(Node node) throws Exception {
        synchronized (node) {
            if (node.holds > 0 || node.mayEnd || machines.process(node.number).isAlive())
                return;
            synchronized (ends) {
                if (ends.size() < MAX_ENDS)
                    ends.add(new UnexpectedEnd(node.number, machines.process(node.number).exitCode(),
                            System.nanoTime()));
            }
            machines.launch(node.number);
        }
    }

    /** Ends the checks; the nodes are left as they are. */
    @Override
    public void close() {
        isClosed = true;
        checks.interrupt();
        try {
            checks.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
