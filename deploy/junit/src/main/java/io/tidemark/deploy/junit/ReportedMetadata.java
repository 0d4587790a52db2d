package io.tidemark.deploy.junit;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cluster as one node describes it to clients.
 *
 * @param partitions by names such as {@code orders-0}
 */
record ReportedMetadata(Set<Integer> brokers, Map<String, ReportedReplicas> partitions) {
    record ReportedReplicas(int leader, List<Integer> replicas, List<Integer> isr) {
        /** A partition without a running replica cannot get better, so it passes. */
        boolean isHealthy(Set<Integer> running) {
            List<Integer> available = replicas.stream().filter(running::contains).toList();
            return available.isEmpty() || (available.contains(leader) && isr.containsAll(available));
        }
    }

    int leader(String partition) throws IOException {
        ReportedReplicas found = partitions.get(partition);
        if (found == null)
            throw new IOException("there is no such partition");
        return found.leader();
    }

    void requireHealthy(Set<Integer> running) throws IOException {
        if (!brokers.equals(running))
            throw new IOException("the brokers are " + brokers + " instead of " + running);
        for (Map.Entry<String, ReportedReplicas> each : partitions.entrySet()) {
            if (!each.getValue().isHealthy(running))
                throw new IOException(each.getKey() + " has the leader " + each.getValue().leader()
                        + " and the ISR " + each.getValue().isr());
        }
    }
}
