package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.NodeLauncher;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Nodes for a {@link MigrationWorkload} that write snapshots, compact and upload all the time, and expire nothing.
 *
 * @param isFull whether they have logins, an authorizer and remote storage, which the first release lacks
 */
record ShopCluster(Path directory, TidemarkCluster nodes, boolean isFull) implements AutoCloseable {
    private static final String PASSWORD = "of-a-test";
    static final String BASIC_LOGIN = "Basic "
            + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS + """
            group.initial.rebalance.delay.ms=0
            metadata.log.max.record.bytes.between.snapshots=2000
            log.cleaner.backoff.ms=1000
            log.retention.check.interval.ms=1000
            log.retention.ms=-1
            offsets.retention.minutes=2147483647
            transaction.remove.expired.transaction.cleanup.interval.ms=2147483647
            """;
    private static final String FULL = """
            listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            inter.broker.listener.name=PLAINTEXT
            sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
            sasl.mechanism.inter.broker.protocol=PLAIN
            listener.name.plaintext.plain.sasl.jaas.config=%1$splain.PlainLoginModule required \
            username="admin" password="%2$s" user_admin="%2$s";
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:admin;User:ANONYMOUS
            delegation.token.secret.key=%2$s
            delegation.token.max.lifetime.ms=3000000000000
            delegation.token.expiry.time.ms=3000000000000
            remote.log.storage.system.enable=true
            remote.log.manager.task.interval.ms=1000
            """.formatted(MODULES, PASSWORD);

    static ShopCluster create(Path directory, int size, boolean isFull, NodeLauncher launcher)
            throws IOException {
        Path store = Files.createDirectories(directory.resolve("store"));
        String settings = SETTINGS + "default.replication.factor=" + size + "\n"
                + (isFull ? FULL + "remote.log.storage.url=" + store.toUri() : "");
        return new ShopCluster(directory,
                TidemarkCluster.create(directory, node -> directory.resolve("data-" + node),
                        ChosenServers.script("tidemark"), size, _ -> settings, launcher),
                isFull);
    }

    /** Creates the workload's topics, two of them tiered, and its user. */
    void provision() throws Exception {
        MigrationWorkload.createTopics(admin(), nodes.size());
        if (!isFull)
            return;
        try (Admin admin = Admin.create(admin())) {
            admin.createDelegationToken().delegationToken().get();
        }
        addUser("shop");
        for (String topic : List.of(MigrationWorkload.LINES, MigrationWorkload.PAYMENTS))
            run("configs set --topic " + topic
                    + " remote.storage.enable=true segment.ms=3000 local.retention.ms=1000");
        run("configs set --group " + GroupReaders.SHARE_GROUP + " share.auto.offset.reset=earliest");
    }

    /** Adds a SCRAM user with a quota, who may use what begins with the user's name. */
    void addUser(String name) throws Exception {
        try (Admin admin = Admin.create(admin())) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(name,
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), PASSWORD))).all().get();
            admin.createAcls(Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                    .map(type -> new AclBinding(new ResourcePattern(type, name, PatternType.PREFIXED),
                            new AccessControlEntry("User:" + name, "*", AclOperation.ALL,
                                    AclPermissionType.ALLOW)))
                    .toList()).all().get();
        }
        run("quotas set --user " + name + " producer_byte_rate=50MB");
    }

    /** Waits until the records that a tiered partition has now are only in the store; needs further writes. */
    void awaitUploads() throws Exception {
        TopicPartition partition = new TopicPartition(MigrationWorkload.PAYMENTS, 0);
        try (Admin admin = Admin.create(admin())) {
            long end = offset(admin, partition, OffsetSpec.latest());
            TieredCluster.await(partition + " is uploaded up to " + end,
                    () -> offset(admin, partition, OffsetSpec.earliestLocal()) >= end);
        }
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec which) throws Exception {
        return admin.listOffsets(Map.of(partition, which)).partitionResult(partition).get().offset();
    }

    Map<String, Object> admin() {
        return client("PLAIN", "plain.PlainLoginModule", "admin");
    }

    Map<String, Object> user(String name) {
        return client("SCRAM-SHA-256", "scram.ScramLoginModule", name);
    }

    private Map<String, Object> client(String mechanism, String module, String user) {
        return Map.of("bootstrap.servers", nodes.bootstrapServers(), "security.protocol",
                isFull ? "SASL_PLAINTEXT" : "PLAINTEXT", "sasl.mechanism", mechanism, "sasl.jaas.config",
                "%s%s required username=\"%s\" password=\"%s\";".formatted(MODULES, module, user, PASSWORD));
    }

    /** Runs a command of this build that must succeed, and returns its output. */
    String run(String line) throws IOException {
        Command.Ended ended = execute(line);
        assertThat(ended.exitCode()).as("%s: %s", line, ended).isZero();
        return ended.out();
    }

    Command.Ended execute(String line) throws IOException {
        Path config = SecuredKafka.write(directory.resolve("admin.properties"), admin());
        return InProcessCommand.execute(nodes, Stream.concat(Stream.of(line.split(" ")),
                Stream.of(line.startsWith("mirror ") ? "--target-config" : "--command-config",
                        config.toString()))
                .toArray(String[]::new));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
