package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.health.ObservedDirectory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ApiException;

/** Reads the log directories of brokers. */
final class DirectoryReader {
    /** Disks are a minor part of the status, so a broker that hangs since its status was read delays it only shortly. */
    private static final int TIMEOUT_MS = 5_000;

    private final Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> futures;

    /** Sends the requests. */
    DirectoryReader(Admin admin, Collection<Integer> brokers) {
        futures = admin.describeLogDirs(brokers, new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .descriptions();
    }

    /** The directories by broker; a broker that does not respond, or does not permit it, is absent. */
    Map<Integer, List<ObservedDirectory>> await() {
        Map<Integer, List<ObservedDirectory>> directories = new HashMap<>();
        futures.forEach((broker, future) -> ClusterReader.orNothing(future)
                .ifPresent(described -> directories.put(broker, directories(described))));
        return directories;
    }

    private static List<ObservedDirectory> directories(Map<String, LogDirDescription> described) {
        List<ObservedDirectory> directories = new ArrayList<>();
        described.forEach((path, directory) -> {
            ApiException error = directory.error();
            directories.add(new ObservedDirectory(path, directory.totalBytes().orElse(-1),
                    directory.usableBytes().orElse(-1),
                    error == null ? null : String.valueOf(error.getMessage()),
                    directory.replicaInfos().keySet()));
        });
        return directories;
    }
}
