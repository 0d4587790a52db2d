package io.tidemark.testing.faults.injection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The random choices of a fault.
 *
 * @param nodes the number of nodes
 * @param clientMachines the number of machines for clients, which follow the nodes
 */
public record Choices(int nodes, int clientMachines, Random random) {
    int node() {
        return 1 + random.nextInt(nodes);
    }

    int clientMachine() {
        return nodes + 1 + random.nextInt(clientMachines);
    }

    int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }

    /** All nodes, in random order. */
    List<Integer> shuffledNodes() {
        List<Integer> all = new ArrayList<>(IntStream.rangeClosed(1, nodes).boxed().toList());
        Collections.shuffle(all, random);
        return all;
    }

    /** The smallest majority of the nodes. */
    List<Integer> majority() {
        return shuffledNodes().subList(0, nodes / 2 + 1).stream().sorted().toList();
    }

    /** Returns the text "node 1" or "nodes 1 and 3". */
    static String names(List<Integer> nodes) {
        if (nodes.size() == 1)
            return "node " + nodes.getFirst();
        return nodes.subList(0, nodes.size() - 1).stream().map(String::valueOf)
                .collect(Collectors.joining(", ", "nodes ", "")) + " and " + nodes.getLast();
    }
}
