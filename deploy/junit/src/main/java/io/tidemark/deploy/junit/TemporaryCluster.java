package io.tidemark.deploy.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The nodes of one cluster, from their start until their files are deleted. */
final class TemporaryCluster {
    private final List<TidemarkNode> nodes = new ArrayList<>();
    private final PortClaims ports = new PortClaims();
    private final Reaper reaper;
    private final BoundedWait wait;

    private TemporaryCluster(Reaper reaper, Duration timeout) {
        this.reaper = reaper;
        wait = new BoundedWait(nodes, timeout);
    }

    /** Returns a healthy cluster, or leaves nothing behind. */
    static TemporaryCluster start(int size, Map<String, String> settings, Duration timeout) {
        try {
            TemporaryCluster cluster = new TemporaryCluster(new Reaper(), timeout);
            try {
                cluster.createNodes(size, settings);
                cluster.runAllNodes();
                return cluster;
            } catch (IOException | RuntimeException e) {
                cluster.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to start Tidemark: " + e.getMessage(), e);
        }
    }

    private void createNodes(int size, Map<String, String> settings) throws IOException {
        InstalledDistribution distribution = InstalledDistribution.find();
        List<NodeLayout> layouts = new ArrayList<>();
        for (int id = 1; id <= size; id++)
            layouts.add(new NodeLayout(id, reaper.directory().resolve("node-" + id), ports.claim(),
                    ports.claim(), ports.claim(), ports.claim()));
        for (NodeLayout layout : layouts) {
            layout.write(layouts, settings);
            nodes.add(new TidemarkNode(layout, distribution.nodeCommand(layout), reaper, wait));
        }
    }

    List<TidemarkNode> nodes() {
        return List.copyOf(nodes);
    }

    void runAllNodes() {
        nodes.forEach(TidemarkNode::run);
        awaitHealthy();
    }

    void awaitHealthy() {
        wait.until("the cluster is healthy", () -> {
            List<TidemarkNode> running = runningMajority();
            for (TidemarkNode node : running) {
                node.client().checkHealth("ready");
                node.client().metadata().requireHealthy(ids(running));
            }
        });
    }

    int awaitLeader(String partition) {
        return wait.result(partition + " has a running leader", () -> {
            List<TidemarkNode> running = runningMajority();
            Set<Integer> leaders = new HashSet<>();
            for (TidemarkNode node : running)
                leaders.add(node.client().metadata().leader(partition));
            BoundedWait.require(leaders.size() == 1 && ids(running).containsAll(leaders),
                    "the nodes report the leaders " + leaders);
            return leaders.iterator().next();
        });
    }

    void createTopic(String name, int partitions, Map<String, String> configs) {
        String firstPartition = name + "-0";
        MinimalClient client = runningMajority().get(0).client();
        if (wait.result("a node lists the topics", client::metadata).partitions().containsKey(firstPartition))
            throw new IllegalArgumentException("Topic " + name + " already exists");
        wait.until("topic " + name + " is created",
                () -> client.createTopicIfAbsent(name, partitions, nodes.size(), configs));
        awaitLeader(firstPartition);
        awaitHealthy();
    }

    private List<TidemarkNode> runningMajority() {
        List<TidemarkNode> running = nodes.stream().filter(TidemarkNode::isRunning).toList();
        nodes.forEach(TidemarkNode::requireNotCrashed);
        if (running.size() <= nodes.size() / 2)
            throw new IllegalStateException(
                    "The controllers have no majority, with " + running.size() + " of "
                            + nodes.size() + " nodes running; restart or resume a node first");
        return running;
    }

    private static Set<Integer> ids(List<TidemarkNode> some) {
        return some.stream().map(TidemarkNode::id).collect(Collectors.toSet());
    }

    void close() {
        nodes.forEach(TidemarkNode::kill);
        ports.release();
        reaper.close();
    }
}
