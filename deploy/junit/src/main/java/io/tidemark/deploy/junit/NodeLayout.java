package io.tidemark.deploy.junit;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/** The files and ports of a node, and the {@code server.properties} that follows from them. */
record NodeLayout(int id, Path directory, int clientPort, int controllerPort, int registryPort,
        int healthPort) {
    static final String HOST = "127.0.0.1";

    private static final Set<String> RESERVED_KEYS = Set.of("node.id", "broker.id", "process.roles",
            "listeners",
            "advertised.listeners", "listener.security.protocol.map", "controller.listener.names",
            "controller.quorum.voters", "controller.quorum.bootstrap.servers", "http.listener",
            "metrics.listener", "log.dir", "log.dirs", "metadata.log.dir");

    static void requireSettable(String key) {
        if (RESERVED_KEYS.contains(key))
            throw new IllegalArgumentException(
                    key + " cannot be set: the extension chooses the nodes' ids, listeners and directories");
    }

    static String address(int port) {
        return HOST + ":" + port;
    }

    String registryUrl() {
        return "http://" + address(registryPort);
    }

    Path properties() {
        return directory.resolve("server.properties");
    }

    Path log() {
        return directory.resolve("node.log");
    }

    void write(List<NodeLayout> cluster, Map<String, String> settings) throws IOException {
        Properties all = new Properties();
        all.setProperty("default.replication.factor", Integer.toString(cluster.size()));
        all.setProperty("group.initial.rebalance.delay.ms", "0");
        all.setProperty("num.shards", "1");
        // A test acts on the node that leaderOf has returned, so preferred leaders return as late as in Kafka.
        all.setProperty("leader.imbalance.check.interval.seconds", "300");
        // The data is thrown away, so no test has to wait for the disk.
        all.setProperty("log.flush.interval.messages", Long.toString(Long.MAX_VALUE));
        all.putAll(settings);
        all.setProperty("node.id", Integer.toString(id));
        all.setProperty("process.roles", "broker,controller");
        all.setProperty("listeners",
                "PLAINTEXT://" + address(clientPort) + ",CONTROLLER://" + address(controllerPort));
        all.setProperty("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        all.setProperty("controller.listener.names", "CONTROLLER");
        all.setProperty("controller.quorum.voters", cluster.stream()
                .map(node -> node.id + "@" + address(node.controllerPort))
                .collect(Collectors.joining(",")));
        all.setProperty("http.listener", registryUrl());
        all.setProperty("metrics.listener", address(healthPort));
        all.setProperty("log.dirs", directory.resolve("data").toString());
        Files.createDirectory(directory);
        try (OutputStream out = Files.newOutputStream(properties())) {
            all.store(out, null);
        }
    }
}
