package io.tidemark.testing.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drains broker 2 of a cluster whose node 1 is the only controller. */
class DrainIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");

    @TempDir
    Path home;

    private TidemarkCluster cluster;

    @BeforeEach
    void start() throws Exception {
        String settings = TidemarkCluster.PATIENT + """
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                allow.everyone.if.no.acl.found=true
                """;
        cluster = TidemarkCluster.create(home, LAUNCHER, 1, settings);
        cluster.startAll();
        Path file = cluster.directory(cluster.addBroker()).resolve("server.properties");
        Files.writeString(file, settings, StandardOpenOption.APPEND);
        cluster.start(2);
        run(0, "topics create orders --partitions 2 --replicas 1");
        await("brokers can-remove 2", "holds 1 replica");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aBrokerIsCordonedUntilItIsUsedAgainOrUnregistered() throws Exception {
        run(0, "brokers drain 2 --dry-run");
        assertThat(run(0, "brokers list")).doesNotContain("CORDONED");
        drain();
        assertThat(run(1, "brokers drain 1")).contains("only 0 running brokers");
        await("cluster status", "Cordoned:    broker 2\n");
        run(0, "topics create later --partitions 2 --replicas 1");
        await("brokers can-remove 2 9", "It is safe");
        assertThat(run(0, "reassign run")).contains("Broker 2 is cordoned", "Nothing has to move");
        assertThat(run(0, "reassign run --brokers 1,2")).contains("Uncordoned broker 2");
        await("brokers can-remove 2", "holds 2 replicas");

        drain();
        stopBroker();
        cluster.start(2);
        await("brokers can-remove 2", "It is safe");
        assertThat(run(0, "reassign run")).as("after maintenance").contains("Uncordoned broker 2");
        await("brokers can-remove 2", "holds 2 replicas");

        drain();
        stopBroker();
        run(0, "brokers uncordon 2");
        await("brokers can-remove 2", "is not cordoned");
        drain();
        run(0, "brokers unregister 2 --if-exists --wait 60s");
        assertThat(run(0, "brokers unregister 2 --if-exists")).contains("is not registered");
        cluster.start(2);
        run(0, "topics create both --replicas 2");

        run(0, "configs set --all-brokers auto.replica.rebalance.enable=true replica.rebalance.drained.brokers=1,2");
        await("cluster status", "Cordoned:    brokers 1 and 2\n");
        run(0, "brokers uncordon 2");
        await("cluster status", "Cordoned:    broker 1\n");
    }

    @Test
    void theLastCopyOfADeletedTopicKeepsItsBroker() throws Exception {
        run(0, "topics create both --replicas 2");
        run(0, "topics delete orders --yes");
        await("topics delete both --yes", "Deleted");
        await("brokers can-remove 2", "is not cordoned");
        assertThat(run(0, "brokers drain 2")).contains("could lose records of 1 deleted topic (orders)");
        await("brokers can-remove 2", "1 deleted topic (orders)");
        assertThat(run(0, "topics undelete orders --dry-run")).contains("'tidemark brokers drain 2'");
        stopBroker();
        assertThat(run(1, "brokers unregister 2")).contains("topics undelete", "topics purge");

        restrict(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE);
        await("brokers can-remove 2", "1 deleted topic that you may not describe");
        try (Admin admin = admin()) {
            admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        }
        await("topics purge orders --yes", "Purged");
        await("brokers can-remove 2", "It is safe");
        assertThat(run(0, "brokers unregister 2")).contains("Replicas of 1 deleted topic stay on broker 2");
        await("topics undelete both --dry-run", "'tidemark brokers drain 2'");
    }

    @Test
    void allDirectoriesByNameCordonABroker() throws Exception {
        assertThat(run(1, "configs set --broker 2 cordoned.log.dirs=/other")).contains("may only have");
        run(0, "configs set --broker 2 cordoned.log.dirs=" + cluster.logDirectory(2));
        await("topics create both --replicas 2 --dry-run", "Broker 2 is cordoned");
        try (Admin admin = admin()) {
            assertThat(admin.describeLogDirs(List.of(2)).allDescriptions().get().values().stream()
                    .flatMap(each -> each.values().stream()).map(LogDirDescription::isCordoned))
                    .containsExactly(true);
        }
        assertThat(run(1, "brokers uncordon 2")).contains("stays cordoned");
        run(0, "configs set --broker 2 cordoned.log.dirs=");
        await("brokers uncordon 2", "is not cordoned");
    }

    @Test
    void missingRightsLeaveNoCordonAndGiveNoFalseYes() throws Exception {
        await("brokers can-stop 2", "too few replicas");
        await("brokers can-stop 2 --accept-downtime --json", "{\"safe\":true,\"reasons\":[]}");
        restrict(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE_CONFIGS);
        await("brokers can-stop 2 --accept-downtime", "min.insync.replicas is unknown");
        assertThat(run(1, "brokers drain 2")).contains("may not DescribeConfigs");
        assertThat(run(0, "brokers list")).doesNotContain("CORDONED");

        restrict(ResourceType.CLUSTER, "kafka-cluster", AclOperation.ALTER_CONFIGS);
        await("brokers drain 2", "may not AlterConfigs");
        restrict(ResourceType.TOPIC, "orders", AclOperation.DESCRIBE);
        await("brokers can-stop 2 --accept-downtime", "may not describe");
        assertThat(run(1, "brokers drain 2")).contains("1 replica of topics that you may not describe")
                .doesNotContain("unregister");
        assertThat(run(1, "brokers unregister 2")).contains("may not describe");
        await("brokers can-remove 2", "holds 1 replica");

        stopBroker();
        await("elect unclean --all-topics --dry-run", "1 without leader");
        assertThat(run(1, "elect unclean --all-topics --yes"))
                .contains("Still without a leader: 1 partition that you may not describe");
    }

    private void restrict(ResourceType type, String name, AclOperation denied) throws Exception {
        ResourcePattern resource = new ResourcePattern(type, name, PatternType.LITERAL);
        try (Admin admin = admin()) {
            admin.createAcls(List.of(
                    new AclBinding(resource,
                            new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                    new AclBinding(resource,
                            new AccessControlEntry("User:*", "*", denied, AclPermissionType.DENY))))
                    .all().get();
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    private void drain() throws InterruptedException {
        run(0, "brokers drain 2");
        await("brokers can-remove 2", "It is safe");
    }

    private void stopBroker() throws Exception {
        cluster.process(2).terminate();
        await("brokers list", "not running");
    }

    /** An answer of can-stop or can-remove also shows that both brokers have the newest metadata. */
    private void await(String command, String expected) throws InterruptedException {
        InProcessCommand.await(cluster, ended -> (ended.out() + ended.err()).contains(expected),
                command.split(" "));
    }

    private String run(int exitCode, String command) {
        Command.Ended ended = InProcessCommand.execute(cluster, command.split(" "));
        assertThat(ended.exitCode()).as("%s: %s", command, ended).isEqualTo(exitCode);
        return ended.out() + ended.err();
    }
}
