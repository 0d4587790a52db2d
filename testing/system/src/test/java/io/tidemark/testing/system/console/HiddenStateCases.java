package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

/** What pages and commands show of things that Kafka's requests leave out. */
class HiddenStateCases extends PageCases {
    @Test
    void aUserWithoutRightsOnTopicsGetsTrueTotalsAndNoPlan() throws Exception {
        cluster.createTopic("unseen", 2);
        cluster.addUser("keeper");
        cluster.grant("keeper", AclOperation.ALL, ResourceType.CLUSTER, "kafka-cluster");
        browser.logIn("keeper").open("topics").reloadUntil("You may not describe").open("partitions")
                .await("You may not describe").open("overview").await("in topics that you may not describe");
        assertThat(browser.text()).doesNotContain("Partitions 0,");
        browser.open("balance").await("A plan for all topics needs Describe on each");

        for (String command : List.of("balance --dry-run", "reassign plan", "brokers drain 1 --dry-run")) {
            Command.Ended refused = cluster.run("keeper", command.split(" "));
            assertThat(refused.exitCode()).as(command).isOne();
            assertThat(refused.err()).as(command).contains("you may not describe");
        }
        assertThat(cluster.run("keeper", "topics", "list").out()).startsWith("You may not describe");
        assertThat(cluster.run("keeper", "search", "--topics", "unseen.*", "--key", "k").err())
                .contains("The search is incomplete", "that you may not describe, whatever the pattern");
        assertThat(cluster.run("keeper", "elect", "preferred", "--dry-run").out())
                .contains("that you may describe");
        assertThat(cluster.run("keeper", "brokers", "list", "--json").out()).contains("\"replicas\":")
                .doesNotContain("\"replicas\":0");
    }

    @Test
    void aConsumerThatHasNeverCommittedHasALagAndItsTopicASize() throws Exception {
        cluster.createTopic("unread", 2);
        cluster.produce("unread", "a", "b", "c");
        Map<String, Object> settings = cluster.settings(ConsoleCluster.ADMIN);
        settings.putAll(
                Map.of("group.id", "hanging", "auto.offset.reset", "earliest", "enable.auto.commit", false));
        try (KafkaConsumer<String, String> member = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            member.subscribe(List.of("unread"));
            browser.until("records", () -> !member.poll(Duration.ofMillis(100)).isEmpty());
            browser.open("topic-groups?name=unread").await("hanging Classic Stable up to 3").click("hanging")
                    .await("Lag up to 3", "unread 0 none 3 up to 3");
            assertThat(cluster.run(ConsoleCluster.ADMIN, "groups", "describe", "hanging").out())
                    .startsWith("hanging: Stable, 1 member, lag up to 3");
        }
        assertThat(cluster.run(ConsoleCluster.ADMIN, "topics", "list").out())
                .containsPattern("(?m)^unread .* [1-9]\\d\\d B$");
    }
}
