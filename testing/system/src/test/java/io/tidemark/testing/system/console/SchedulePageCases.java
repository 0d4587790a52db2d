package io.tidemark.testing.system.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class SchedulePageCases extends PageCases {
    @Test
    void aTopicWithSchedulesHasATabInWhichAWriterCancels() throws Exception {
        cluster.createTopic("reminded", 1);
        cluster.admin.createTopics(List.of(new NewTopic("reminders", 3, (short) ConsoleCluster.NODES)
                .configs(Map.of("scheduler.enable", "true", "cleanup.policy", "compact")))).all().get();
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            for (String id : List.of(HOSTILE, "invoice-17")) {
                ProducerRecord<String, String> schedule = new ProducerRecord<>("reminders", id, "pay");
                schedule.headers().add("scheduler-delay-ms", "3600000".getBytes(UTF_8))
                        .add("scheduler-target-topic", "reminded".getBytes(UTF_8));
                producer.send(schedule).get();
            }
        }
        assertThat(browser.open(Href.topic("reminded")).await("Partitions").text())
                .doesNotContain("Schedules");

        browser.click("Delete").await("'reminded' is the target of 2 pending schedules in 'reminders'");
        assertThat(cluster.run(ConsoleCluster.ADMIN, "topics", "delete", "reminders").err())
                .contains("'reminders' has 2 pending schedules");

        cluster.addUser("rita");
        cluster.grant("rita", AclOperation.READ, ResourceType.TOPIC, "reminders");
        cluster.grant("rita", AclOperation.READ, ResourceType.TOPIC, "reminded");
        Href tab = Href.to("topic-schedules").with("name", "reminders");
        assertThat(browser.logIn("rita").open(tab).reloadUntil(HOSTILE, "invoice-17").text())
                .doesNotContain("Cancel");
        Href cancel = Href.to("topic-schedule-cancel").with("name", "reminders").with("id",
                Base64.getEncoder().encodeToString("invoice-17".getBytes(UTF_8)));
        assertThat(cluster.call("rita", "POST", cancel.url(), "").statusCode()).isEqualTo(403);

        browser.logIn(ConsoleCluster.ADMIN).open(Href.topic("reminders")).click("Schedules").await(HOSTILE,
                "invoice-17", "reminded");
        browser.onNarrowScreen(
                () -> assertThat(browser.script("return document.documentElement.scrollWidth <= 390"))
                        .isEqualTo("true"));
        browser.clickInRow("injected", "Cancel").click("Cancel schedule").await("Cancelled the schedule",
                "invoice-17");
        browser.fill("Find", HOSTILE).await("No pending schedule has this id");
        assertThat(cluster.run(ConsoleCluster.ADMIN, "schedules", "list", "reminders").out())
                .contains("invoice-17", "1 pending schedule");
    }

    @Test
    void aRowShowsKeyAndValueToAReaderAndAnIdInJsonIsCancelledInAnySpelling() throws Exception {
        cluster.createTopic("dunned", 1);
        cluster.admin.createTopics(List.of(new NewTopic("dunning", 3, (short) ConsoleCluster.NODES)
                .configs(Map.of("scheduler.enable", "true", "cleanup.policy", "compact")))).all().get();
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            for (String id : List.of("{\"to\": \"K\\u00f6ln\"}", "[1,2]", "[1, 2]")) {
                ProducerRecord<String, String> schedule = new ProducerRecord<>("dunning", id, "pay now");
                schedule.headers().add("scheduler-delay-ms", "3600000".getBytes(UTF_8))
                        .add("scheduler-target-topic", "dunned".getBytes(UTF_8))
                        .add("scheduler-target-key", "customer-7".getBytes(UTF_8));
                producer.send(schedule).get();
            }
        }
        cluster.addUser("wanda");
        cluster.grant("wanda", AclOperation.WRITE, ResourceType.TOPIC, "dunning");
        cluster.grant("wanda", AclOperation.WRITE, ResourceType.TOPIC, "dunned");

        browser.open("topic-schedules?name=dunning").await("dunned customer-7 pay now");
        assertThat(cluster.run(ConsoleCluster.ADMIN, "schedules", "list", "dunning").out())
                .containsPattern("customer-7 +pay now");
        assertThat(browser.logIn("wanda").open("topic-schedules?name=dunning")
                .reloadUntil("needs Read on dunning").text()).doesNotContain("customer-7", "pay now");
        assertThat(cluster.run("wanda", "schedules", "list", "dunning").out()).contains("3 pending")
                .doesNotContain("pay now");

        assertThat(cluster.run("wanda", "schedules", "cancel", "dunning", "[ 1, 2 ]").err())
                .contains("'[1,2]'", "'[1, 2]'");
        assertThat(cluster.run("wanda", "schedules", "cancel", "dunning", "{\"to\":\"Köln\"}", "[1, 2]")
                .exitCode())
                .isZero();
        assertThat(cluster.run("wanda", "schedules", "list", "dunning").out()).contains("[1,2]", "1 pending");
    }
}
