package io.tidemark.testing.faults.machine;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The roles and the racks of a run's nodes, which are numbered from 1.
 *
 * @param controllers the first nodes
 * @param brokers the last nodes
 * @param racks none if each node is both a controller and a broker
 */
public record ClusterLayout(List<Integer> controllers, List<Integer> brokers, List<Rack> racks) {
    /** Three racks, each with one controller and three brokers. */
    public static final ClusterLayout RACKS = new ClusterLayout(numbers(1, 3), numbers(4, 12),
            List.of(new Rack("a", List.of(1, 4, 7, 10)), new Rack("b", List.of(2, 5, 8, 11)),
                    new Rack("c", List.of(3, 6, 9, 12))));

    /** Nodes that fail together. */
    public record Rack(String name, List<Integer> nodes) {
        /** Returns those of some machines that are not in this rack. */
        public List<Integer> outside(Collection<Integer> machines) {
            return machines.stream().filter(each -> !nodes.contains(each)).toList();
        }
    }

    /** Returns a layout without racks, in which each node has both roles. */
    public static ClusterLayout of(int nodes) {
        return new ClusterLayout(numbers(1, nodes), numbers(1, nodes), List.of());
    }

    private static List<Integer> numbers(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    /** The number of nodes. */
    public int nodes() {
        return brokers.getLast();
    }

    public boolean hasRacks() {
        return !racks.isEmpty();
    }

    /** Returns the line of a node's properties file that names its rack, or an empty text. */
    String rackSetting(int node) {
        return racks.stream().filter(each -> each.nodes().contains(node) && brokers.contains(node))
                .map(each -> "broker.rack=" + each.name() + "\n").findFirst().orElse("");
    }
}
