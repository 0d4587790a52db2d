package io.tidemark.testing.conformance.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs clients against a node that has a plug-in of each kind in its directory for them. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PluginsIT {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=\"%1$s\" password=\"%1$s\"%2$s;";

    private Path gate;
    private int httpPort;
    private TidemarkCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        gate = directory.resolve("gate");
        httpPort = FreePorts.take(1).getFirst();
        cluster = SampleJar.installed(directory, TidemarkCluster.FEW_PARTITIONS + """
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT
                inter.broker.listener.name=PLAINTEXT
                sasl.enabled.mechanisms=PLAIN
                sasl.mechanism.inter.broker.protocol=PLAIN
                listener.name.plaintext.plain.sasl.jaas.config=%2$s
                config.providers=vault
                config.providers.vault.class=%1$s.SampleSecrets
                config.providers.vault.param.ann=ann
                config.providers.vault.param.admins=User:admin;User:ANONYMOUS
                principal.builder.class=%1$s.TeamPrincipals
                authorizer.class.name=%1$s.SampleAuthorizer
                create.topic.policy.class.name=%1$s.SamplePolicy
                client.quota.callback.class=%1$s.SampleQuotas
                sample.super.users=${vault:admins}
                sample.gate=%3$s
                plugin.timeout.ms=5000
                http.listener=http://127.0.0.1:%4$d
                """.formatted(getClass().getPackageName(),
                LOGIN.formatted("admin", " user_admin=\"admin\" user_ann=\"${vault:ann}\" user_bob=\"bob\""),
                gate, httpPort));
        cluster.startAll();
        admin = Admin.create(settings("admin"));
    }

    @AfterAll
    void stopsAlthoughCallsHang() throws Exception {
        try (TidemarkCluster running = cluster) {
            admin.close();
            assertThat(running.process(1).terminate()).isZero();
        }
    }

    @Test
    void othersGoOnWhileTheAuthorizerAndThePolicyHang() throws Exception {
        create(admin, "steady").get();
        create(admin, "old").get();
        Files.createFile(gate);
        try (Admin bob = Admin.create(settings("bob"));
                Admin waiting = Admin.create(settings("admin"));
                Producer<String, String> producer = producer(settings("admin"))) {
            send(producer, "steady");
            KafkaFuture<?> unauthorized = bob
                    .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "hanging"))).all();
            KafkaFuture<?> unchecked = create(waiting, "slow");

            int rounds = 0;
            for (; !unauthorized.isDone() && !unchecked.isDone(); rounds++) {
                send(producer, "steady");
                admin.createPartitions(Map.of("old", NewPartitions.increaseTo(2)),
                        new CreatePartitionsOptions().validateOnly(true)).all().get();
                Pause.ms(200);
            }

            assertThat(rounds).isGreaterThan(3);
            assertThatThrownBy(unauthorized::get).hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(unchecked::get).hasCauseInstanceOf(PolicyViolationException.class);
        } finally {
            Files.delete(gate);
        }
        create(admin, "later").get();
        assertThat(admin.listTopics().names().get()).doesNotContain("slow");
    }

    @Test
    void anExceptionRefusesTheRequest() throws Exception {
        assertThatThrownBy(admin.describeTopics(List.of("broken")).allTopicNames()::get)
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(create(admin, "faulty")::get).hasCauseInstanceOf(PolicyViolationException.class);
        try (Admin unmetered = Admin.create(settings("admin", "client.id", "broken"))) {
            KafkaFuture<?> names = unmetered.listTopics().names();
            until(() -> cluster.process(1).output().contains("Failed to call the quota plug-in"));
            assertThat(names).isNotDone();
            unmetered.close(Duration.ZERO);
        }
    }

    @Test
    void thePipelinedRecordsOfAnIdempotentProducerKeepTheirOrder() throws Exception {
        String topic = "ordered";
        create(admin, topic).get();
        List<String> sent = IntStream.range(0, 300).mapToObj(Integer::toString).toList();
        try (Producer<String, String> first = producer(settings("admin"))) {
            send(first, topic);
        }
        try (Producer<String, String> producer = producer(
                settings("admin", "batch.size", "0"))) {
            sent.forEach(
                    each -> assertThat(producer.send(new ProducerRecord<>(topic, each))).isNotCancelled());
            producer.flush();
            assertThat(metric(producer, "record-retry-total")).as("a batch out of order is sent again")
                    .isZero();
        }
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(settings("admin"))) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            while (read.size() <= sent.size())
                consumer.poll(POLL).forEach(each -> read.add(each.value()));
        }
        assertThat(read.subList(1, read.size())).isEqualTo(sent);
    }

    @Test
    void anExpressionFindsOnlyVisibleTopicsAndARevocationStopsTheFetches() throws Exception {
        create(admin, "log-open").get();
        create(admin, "log-secret").get();
        grant(AclOperation.READ, ResourceType.GROUP, "readers");
        grant(AclOperation.DESCRIBE, ResourceType.TOPIC, "log-open");
        AclBinding read = grant(AclOperation.READ, ResourceType.TOPIC, "log-open");
        try (Producer<String, String> producer = producer(settings("admin"));
                KafkaConsumer<String, String> consumer = consumer(
                        settings("ann", "group.id", "readers", "group.protocol", "consumer",
                                "enable.auto.commit", "false"))) {
            send(producer, "log-open");
            consumer.subscribe(new SubscriptionPattern("log-.*"));
            until(() -> !consumer.poll(POLL).isEmpty());
            assertThat(admin.describeConsumerGroups(List.of("readers")).all().get().toString())
                    .contains("log-open").doesNotContain("log-secret");

            revoke(read);
            send(producer, "log-open");
            assertThatThrownBy(() -> until(() -> !consumer.poll(POLL).isEmpty()))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aRevocationStopsAShareConsumer() throws Exception {
        create(admin, "jobs").get();
        grant(AclOperation.READ, ResourceType.GROUP, "workers");
        grant(AclOperation.DESCRIBE, ResourceType.TOPIC, "jobs");
        AclBinding read = grant(AclOperation.READ, ResourceType.TOPIC, "jobs");
        try (Producer<String, String> producer = producer(settings("admin"));
                ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                        settings("ann", "group.id", "workers"), new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            until(() -> send(producer, "jobs") >= 0 && !consumer.poll(POLL).isEmpty());
            revoke(read);
            assertThatThrownBy(() -> until(() -> consumer.poll(POLL).count() < 0))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void theRegistryAsksTheAuthorizer() throws Exception {
        String schema = "{\"schema\": \"\\\"string\\\"\"}";
        until(() -> http("admin", "/subjects/hidden-value/versions", schema).statusCode() == 200);
        assertThat(http("ann", "/subjects/sales-value/versions", schema).statusCode()).isEqualTo(403);
        grant(AclOperation.WRITE, ResourceType.TOPIC, "sales");
        assertThat(http("ann", "/subjects/sales-value/versions", schema).statusCode()).isEqualTo(200);
        assertThat(http("ann", "/subjects", "").body()).isEqualTo("[\"sales-value\"]");
        assertThat(http("admin", "/subjects/broken-value/versions", schema).statusCode()).isEqualTo(503);
    }

    @Test
    void theConsoleActsWithThePrincipalOfTheBuilder() throws Exception {
        create(admin, "shown").get();
        create(admin, "withheld").get();
        grant(AclOperation.DESCRIBE, ResourceType.TOPIC, "shown");

        assertThat(http("ann", "/console/topic?name=shown", "").statusCode()).isEqualTo(200);
        assertThat(http("ann", "/console/topic?name=withheld", "").statusCode()).isEqualTo(403);
    }

    @Test
    void theStatusOfTheClusterNeedsTheAuthorizersConsent() throws Exception {
        assertThat(run("ann", "cluster status")).contains("may not Describe the cluster");
        AclBinding describe = grant(AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");
        assertThat(run("ann", "cluster status")).doesNotContain("may not Describe the cluster")
                .contains(cluster.bootstrapServers());
        revoke(describe);
    }

    @Test
    void theCallbackAppliesAStoredQuotaToAnotherClientId() throws Exception {
        create(admin, "metered").get();
        admin.alterClientQuotas(
                List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("client-id", "blue")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 200.0)))))
                .all().get();
        try (Producer<String, String> producer = producer(settings("admin", "client.id", "blue-1"))) {
            until(() -> send(producer, "metered") >= 0 && metric(producer, "produce-throttle-time-max") > 0);
        }
    }

    @Test
    void theCallbackLimitsNewPartitions() throws Exception {
        admin.alterClientQuotas(
                List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("client-id", "green")),
                        List.of(new ClientQuotaAlteration.Op("controller_mutation_rate", 0.001)))))
                .all().get();
        AtomicInteger created = new AtomicInteger();
        until(() -> {
            try (Admin eager = Admin.create(settings("admin", "client.id", "green-1"))) {
                create(eager, "eager-" + "x".repeat(created.incrementAndGet())).get();
            }
            return run("admin", "quotas list --throttled").contains("team=green");
        });
    }

    @Test
    void toolsOnTheControllersPortAreAuthorized() throws Exception {
        try (Admin tool = Admin
                .create(Map.of("bootstrap.controllers", "127.0.0.1:" + cluster.controllerPort(1)))) {
            assertThat(tool.describeMetadataQuorum().quorumInfo().get().leaderId()).isEqualTo(1);
            assertThatThrownBy(
                    tool.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "broken")))
                            .all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void theControllerRefusesANodeThatTheAuthorizerDenies(@TempDir Path directory) throws Exception {
        try (TidemarkCluster denied = SampleJar.onClassPath(directory,
                "authorizer.class.name=" + SampleAuthorizer.class.getName()
                        + "\nallow.everyone.if.no.acl.found=true")) {
            denied.launch(1);
            until(() -> denied.process(1).output()
                    .contains("User:ANONYMOUS may not ClusterAction the cluster"));
            assertThat(denied.process(1).output()).doesNotContain(" serves ");
        }
    }

    private Map<String, Object> settings(String user, String... more) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", cluster.bootstrapServers(),
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                LOGIN.formatted(user, "")));
        for (int i = 0; i < more.length; i += 2)
            settings.put(more[i], more[i + 1]);
        return settings;
    }

    private String run(String user, String command) throws IOException {
        Path file = Files.write(cluster.directory(1).resolve(user),
                settings(user).entrySet().stream().map(Object::toString).toList());
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.add("--command-config=" + file);
        return InProcessCommand.execute(cluster, words.toArray(String[]::new)).toString();
    }

    private HttpResponse<String> http(String user, String path, String body) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            String login = Base64.getEncoder()
                    .encodeToString((user + ":" + user).getBytes(StandardCharsets.UTF_8));
            return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path))
                    .headers("Authorization", "Basic " + login, "Content-Type", "application/json")
                    .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body))
                    .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    private AclBinding grant(AclOperation operation, ResourceType type, String name) throws Exception {
        AclBinding acl = new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", operation, AclPermissionType.ALLOW));
        admin.createAcls(List.of(acl)).all().get();
        assertThat(admin.describeAcls(acl.toFilter()).values().get()).containsExactly(acl);
        return acl;
    }

    private void revoke(AclBinding acl) throws Exception {
        assertThat(admin.deleteAcls(List.of(acl.toFilter())).all().get()).containsExactly(acl);
    }

    private static KafkaFuture<Void> create(Admin client, String topic) {
        return client.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all();
    }

    private static Producer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
        settings.put("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static double metric(Producer<?, ?> producer, String name) {
        return (double) producer.metrics().values().stream()
                .filter(each -> each.metricName().name().equals(name))
                .findFirst().orElseThrow().metricValue();
    }

    private static long send(Producer<String, String> producer, String topic) throws Exception {
        return producer.send(new ProducerRecord<>(topic, "one")).get().offset();
    }

    /** Repeats until it is so; the test's timeout ends it otherwise. */
    private static void until(Callable<Boolean> isSo) throws Exception {
        Polling polling = new Polling();
        while (!isSo.call())
            polling.pause();
    }
}
