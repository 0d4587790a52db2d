package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.NodeLauncher;
import io.tidemark.testing.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Starts each node with its own clock, and from the earlier release until it is upgraded. Thread-safe. */
final class NodeStarts implements NodeLauncher {
    private final Hosts hosts;
    private final InstalledEquipment equipment;
    private final @Nullable Path earlierLauncher;
    private final Set<Integer> upgraded = ConcurrentHashMap.newKeySet();
    private final Map<String, String> variables = new ConcurrentHashMap<>();

    NodeStarts(Hosts hosts, InstalledEquipment equipment, @Nullable Path earlierLauncher) {
        this.hosts = hosts;
        this.equipment = equipment;
        this.earlierLauncher = earlierLauncher;
    }

    void addVariables(Map<String, String> more) {
        variables.putAll(more);
    }

    void upgrade(int node) {
        upgraded.add(node);
    }

    @Override
    public String address(int node) {
        return hosts.address(node);
    }

    @Override
    public String listenerSettings(int node, String clientListener, String controllerListener) {
        return hosts.listenerSettings(node, clientListener, controllerListener);
    }

    @Override
    public String brokerListenerSettings(int node, String clientListener) {
        return hosts.brokerListenerSettings(node, clientListener);
    }

    @Override
    public ServerProcess start(int node, List<String> command, Map<String, String> environment, Path output)
            throws IOException {
        boolean isEarlier = earlierLauncher != null && !upgraded.contains(node);
        List<String> all = new ArrayList<>(
                equipment.clocks().map(each -> each.prefix(node)).orElse(List.of()));
        List<String> chosen = new ArrayList<>(command);
        if (isEarlier)
            chosen.set(0, String.valueOf(earlierLauncher));
        all.addAll(hosts.limited(node, chosen));
        // The environment names a cache of the built distribution's classes.
        Map<String, String> complete = new HashMap<>(isEarlier ? Map.of() : environment);
        complete.putAll(variables);
        return hosts.start(node, all, complete, output);
    }
}
