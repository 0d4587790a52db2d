package io.tidemark.testing.faults.injection;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Drops all packets between some machines.
 *
 * @param text which machines are cut off from which
 */
record NetworkCut(String text, List<Way> blocked) implements ClusterFault {
    /** The packets from one machine to another. */
    record Way(int from, int to) {}

    /** Cuts one node off from all others; clients still reach it. */
    static NetworkCut isolation(Choices choices) {
        return isolation(choices.node(), choices.shuffledNodes());
    }

    static NetworkCut isolation(int node, List<Integer> nodes) {
        List<Way> blocked = new ArrayList<>();
        for (int other : nodes)
            addBoth(blocked, node, other);
        return new NetworkCut("cut between node " + node + " and the others", blocked);
    }

    /** Cuts some nodes off from other machines, but not from each other. */
    static NetworkCut around(List<Integer> nodes, List<Integer> others) {
        List<Way> blocked = new ArrayList<>();
        for (int node : nodes)
            others.forEach(other -> addBoth(blocked, node, other));
        return new NetworkCut("cut between " + Choices.names(nodes) + " and all other machines", blocked);
    }

    /** Drops only what a node sends to the others, or only what they send to it. */
    static NetworkCut oneWay(Choices choices) {
        int node = choices.node();
        boolean isMute = choices.random().nextBoolean();
        List<Way> blocked = new ArrayList<>();
        for (int other : choices.shuffledNodes()) {
            if (other != node)
                blocked.add(isMute ? new Way(node, other) : new Way(other, node));
        }
        return new NetworkCut("cut of all that node " + node + (isMute ? " sends to" : " receives from")
                + " the others", blocked);
    }

    /** Cuts two halves off from each other; one node reaches both. */
    static NetworkCut bridge(Choices choices) {
        List<Integer> nodes = choices.shuffledNodes();
        int middle = nodes.removeFirst();
        List<Way> blocked = new ArrayList<>();
        for (int left : nodes.subList(0, nodes.size() / 2)) {
            for (int right : nodes.subList(nodes.size() / 2, nodes.size()))
                addBoth(blocked, left, right);
        }
        return new NetworkCut("cut into two halves that only node " + middle + " reaches", blocked);
    }

    /**
     * Lets each node receive from a majority, itself included, and from a different one each. With three nodes each
     * then receives from one other and sends to the third.
     */
    static NetworkCut rings(Choices choices) {
        List<Integer> ring = choices.shuffledNodes();
        int count = ring.size();
        List<Way> blocked = new ArrayList<>();
        for (int to = 0; to < count; to++) {
            for (int distance = 1; distance < count; distance++) {
                int nearest = Math.min(2 * distance - 1, 2 * (count - distance));
                if (nearest > count / 2)
                    blocked.add(new Way(ring.get((to + distance) % count), ring.get(to)));
            }
        }
        return new NetworkCut("cut into rings, in the order " + ring + ", in which each node receives from a "
                + "different majority", blocked);
    }

    /** Cuts the clients of one machine off from one node, or from all. */
    static NetworkCut clients(Choices choices) {
        int machine = choices.clientMachine();
        List<Integer> nodes = choices.shuffledBrokers();
        boolean isWhole = choices.random().nextInt(3) == 0;
        List<Way> blocked = new ArrayList<>();
        for (int node : isWhole ? nodes : nodes.subList(0, 1))
            addBoth(blocked, machine, node);
        return new NetworkCut("cut between the clients of machine " + machine + " and "
                + (isWhole ? "all nodes" : "node " + nodes.getFirst()), blocked);
    }

    private static void addBoth(List<Way> blocked, int one, int other) {
        if (one == other)
            return;
        blocked.add(new Way(one, other));
        blocked.add(new Way(other, one));
    }

    @Override
    public void inject(TestBed bed) throws IOException {
        for (Map.Entry<Integer, List<Integer>> each : sendersByReceiver().entrySet())
            bed.machines().network().block(each.getValue(), each.getKey());
    }

    @Override
    public void heal(TestBed bed) throws IOException {
        for (Map.Entry<Integer, List<Integer>> each : sendersByReceiver().entrySet())
            bed.machines().network().pass(each.getValue(), each.getKey());
    }

    /** With one command for each machine, the cut of a whole rack does not take seconds to complete. */
    private Map<Integer, List<Integer>> sendersByReceiver() {
        return blocked.stream()
                .collect(Collectors.groupingBy(Way::to, Collectors.mapping(Way::from, Collectors.toList())));
    }

    @Override
    public String toString() {
        return text;
    }
}
