package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.console.web.Href;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class ClientPageCases extends PageCases {
    @Test
    void aRefusedClientIsListedWithItsMissingRightAfterItHasGone() throws Exception {
        cluster.addUser("carl");
        try (Admin refused = Admin.create(settings("carl", HOSTILE))) {
            assertThatThrownBy(refused.describeConsumerGroups(List.of("g" + HOSTILE)).all()::get)
                    .hasCauseInstanceOf(GroupAuthorizationException.class);
        }
        browser.open("clients").fill("Filter", "carl").await(HOSTILE + " apache-kafka-java", "closed",
                "may not Describe group g" + HOSTILE);

        cluster.grant("carl", AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster");
        browser.logIn("carl").open("clients").reloadUntil("may not DescribeConfigs the cluster");
        cluster.grant("carl", AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, "kafka-cluster");
        browser.reloadUntil("may not Describe group (withheld)");
        assertThat(cluster.run("carl", "clients", "list", "--troubled", "--json").out())
                .contains("\"user\":\"carl\"", "(withheld)");
    }

    @Test
    void aFailedLoginIsListed() {
        try (Admin stranger = Admin.create(cluster.settings("<injected>"))) {
            assertThatThrownBy(stranger.listTopics().names()::get)
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
        }
        browser.open("clients?q=injected").await("failed logins", "User:<injected>");
    }

    @Test
    void aTopicNamesItsWritersAndReadersButNoFollowers() throws Exception {
        cluster.createTopic("used", 1);
        cluster.produce("used", "first");
        Map<String, Object> unacknowledged = settings(ConsoleCluster.ADMIN, HOSTILE);
        unacknowledged.put("acks", "0");
        try (Producer<String, String> producer = new KafkaProducer<>(unacknowledged, new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("used", "second")).get();
            assertThat(cluster.run(ConsoleCluster.ADMIN, "consume", "used", "--max", "2").out())
                    .isEqualTo("first\nsecond\n");
        }

        browser.open(Href.topic("used")).click("Clients").await("3 clients", HOSTILE);
        assertThat(cluster.run(ConsoleCluster.ADMIN, "clients", "list", "--topic", "used", "--json").out())
                .containsOnlyOnce("\"wroteAgoMs\":null");
    }

    private Map<String, Object> settings(String user, String clientId) {
        Map<String, Object> settings = cluster.settings(user);
        settings.put("client.id", clientId);
        return settings;
    }
}
