package io.tidemark.testing.faults.injection;

import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.ClusterLayout.Rack;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The random choices of a fault.
 *
 * @param clientMachines the number of machines for clients, which follow the nodes
 */
public record Choices(ClusterLayout layout, int clientMachines, Random random) {
    /** The choices among nodes that have both roles. */
    public Choices(int nodes, int clientMachines, Random random) {
        this(ClusterLayout.of(nodes), clientMachines, random);
    }

    int node() {
        return 1 + random.nextInt(layout.nodes());
    }

    int broker() {
        return oneOf(layout.brokers());
    }

    int controller() {
        return oneOf(layout.controllers());
    }

    Rack rack() {
        return oneOf(layout.racks());
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    int clientMachine() {
        return layout.nodes() + 1 + random.nextInt(clientMachines);
    }

    /** The machines of all nodes and clients. */
    List<Integer> machines() {
        return IntStream.rangeClosed(1, layout.nodes() + clientMachines).boxed().toList();
    }

    int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }

    /** All nodes, in random order. */
    List<Integer> shuffledNodes() {
        return shuffled(IntStream.rangeClosed(1, layout.nodes()).boxed().toList());
    }

    List<Integer> shuffledBrokers() {
        return shuffled(layout.brokers());
    }

    private List<Integer> shuffled(List<Integer> nodes) {
        List<Integer> all = new ArrayList<>(nodes);
        Collections.shuffle(all, random);
        return all;
    }

    /** The smallest majority of the nodes. */
    List<Integer> majority() {
        return shuffledNodes().subList(0, layout.nodes() / 2 + 1).stream().sorted().toList();
    }

    /** Returns the text "node 1" or "nodes 1 and 3". */
    static String names(List<Integer> nodes) {
        if (nodes.size() == 1)
            return "node " + nodes.getFirst();
        return nodes.subList(0, nodes.size() - 1).stream().map(String::valueOf)
                .collect(Collectors.joining(", ", "nodes ", "")) + " and " + nodes.getLast();
    }
}
