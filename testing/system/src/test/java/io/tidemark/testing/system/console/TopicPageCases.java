package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import io.tidemark.testing.cluster.Command;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class TopicPageCases extends PageCases {
    @Test
    void aTopicIsCreatedConfiguredGrownDeletedUndeletedAndPurged() throws Exception {
        browser.open("topics").click("Create topic").fill("Name", HOSTILE).fill("Partitions", "2")
                .fill("Replicas", "" + ConsoleCluster.NODES)
                .fill("Settings", "retention.ms=86400000").click("Create").await("may contain only")
                .fill("Name", "life" + Keys.ENTER).await("Created life").reloadUntil("Partitions 2");
        cluster.produce("life", "a", "b", "c");
        browser.await("Offsets 3", "Leader 0 3 3");

        browser.click("Settings").await("retention.ms 1 day 86400000 Topic").click("retention.ms")
                .fill("retention.ms", "9007199254740993").click("Save")
                .await("Changed retention.ms").reloadUntil("hours 9007199254740993 Topic")
                .click("retention.ms").click("Use the default").click("Save")
                .await("→ 7 days; deletes no records yet").confirm("life").click("Save")
                .await("Changed retention.ms").reloadUntil("retention.ms 7 days 604800000");
        browser.click("Partitions").click("Add partitions").fill("Partitions in all", "4").confirm("life")
                .click("Add partitions").await("Partitions 4");

        browser.click("Delete").await("4 partitions with 3 offsets").confirm("lif").click("Delete topic")
                .await("Nothing was changed")
                .confirm("life").click("Delete topic").await("Deleted life").open(Href.topic("life"))
                .reloadUntil("There is no topic", "Undelete life").open("topic-configs?name=life")
                .await("Undelete life");

        browser.open("topics-deleted?q=life").reloadUntil("1 deleted topic");
        assertThat(browser.script("""
                const list = document.getElementById('results');
                list.style.width = '900px';
                return list.scrollWidth <= list.clientWidth""")).as("the buttons are on a laptop's screen")
                .isEqualTo("true");
        browser.click("Undelete").fill("Name", "life-again")
                .click("Undelete topic").await("Undeleted life-again").reloadUntil("Offsets 3");
        cluster.admin.deleteTopics(List.of("life-again")).all().get();
        browser.open("topics-deleted?q=life").reloadUntil("life-again").click("Purge").confirm("life-again")
                .click("Purge topic").await("Purged life-again");
    }

    @Test
    void aLowerRetentionShowsWhatItDeletesAndIsConfirmedOnlyForThatValue() throws Exception {
        cluster.createTopic("aging", 1);
        cluster.produce("aging", "a", "b", "c");
        String effect = "retention.ms: 7 days → 30 milliseconds; deletes about 3 records";
        assertThat(configs("set --topic aging retention.ms=30").err())
                .contains("Nothing was changed: " + effect);
        assertThat(configs("set --topic aging retention.bytes=0").err())
                .contains("about 3 records; add --yes");
        assertThat(configs("set --all-brokers log.retention.ms=30 --dry-run").err())
                .contains("log.retention.ms: 7 days → 30 milliseconds; deletes about")
                .doesNotContain("may delete");
        assertThat(configs("set --topic aging retention.ms=6d --dry-run").err())
                .contains("deletes no records yet");

        browser.open("topic-config?name=aging&key=retention.ms").fill("retention.ms", "30").click("Save")
                .await(effect).confirm("aging");
        browser.script("document.querySelector('[name=value]').value = '31'");
        browser.click("Save").await("→ 31 milliseconds", "Nothing has been changed yet").confirm("aging")
                .click("Save").await("Changed retention.ms: 7 days → 31 milliseconds");
    }

    @Test
    void aScriptLowersARetentionUnaskedButConfirmsEveryOtherLoss() throws Exception {
        cluster.createTopic("scripted", 1);
        cluster.produce("scripted", "a", "b", "c");
        for (String change : List.of("retention.ms=999", "retention.ms=1000 retention.bytes=50",
                "retention.ms=1000 cleanup.policy=compact,delete"))
            assertThat(configs("set --topic scripted " + change).err()).as(change).contains("add --yes");

        Command.Ended lowered = configs("set --topic scripted retention.ms=1000");
        assertThat(lowered.exitCode()).isZero();
        assertThat(lowered.err()).contains("7 days → 1 second; deletes about 3 records");
    }

    private Command.Ended configs(String line) throws IOException {
        return cluster.run(ConsoleCluster.ADMIN, ("configs " + line).split(" ", -1));
    }

    @Test
    void aTopicThatWasCreatedAgainSinceThePreviewIsNotDeleted() throws Exception {
        cluster.createTopic("reborn", 1);
        browser.open("topic-delete?name=reborn").reloadUntil("can be undeleted").confirm("reborn");
        cluster.admin.deleteTopics(List.of("reborn")).all().get();
        cluster.createTopic("reborn", 1);

        browser.click("Delete topic").await("created again");
        assertThat(cluster.admin.listTopics().names().get()).contains("reborn");
    }

    @Test
    void aTopicIsEmptiedUpToThePreviewUnlessItIsCompacted() throws Exception {
        cluster.createTopic("emptied", 2);
        cluster.produce("emptied", "a", "b");
        browser.open(Href.topic("emptied")).click("Empty").await("deletes 2 offsets in 2 partitions");
        cluster.produce("emptied", "later");

        browser.confirm("empty").click("Delete records").await("Nothing was changed").confirm("emptied")
                .click("Delete records").await("Deleted 2 offsets", "Leader 2 3 3");
        assertThat(cluster.call(ConsoleCluster.ADMIN, "POST", "topic-empty?name=emptied",
                "confirm=emptied&ends=3&id=" + Uuid.ONE_UUID).body()).contains("created again");
        assertThat(cluster.nodes.process(1).output()).contains("Console empties topic emptied");
        browser.click("Settings").click("cleanup.policy").fill("cleanup.policy", "compact").click("Save")
                .await("delete → compact; compacts about 1 record").confirm("emptied")
                .click("Save").await("Changed").click("Empty").reloadUntil("is compacted");
    }

    @Test
    void theRightToDeleteSufficesToEmptyATopic() throws Exception {
        cluster.createTopic("swept", 1);
        cluster.produce("swept", "a");
        cluster.addUser("dora");
        cluster.grant("dora", AclOperation.DELETE, ResourceType.TOPIC, "swept");

        browser.logIn("dora").open("topic-empty?name=swept").reloadUntil("deletes 1 offset").confirm("swept")
                .click("Delete records").await("Deleted 1 offset");

        cluster.admin.createTopics(List.of(new NewTopic("swept-keys", 1, (short) 1)
                .configs(Map.of("cleanup.policy", "compact")))).all().get();
        cluster.grant("dora", AclOperation.DELETE, ResourceType.TOPIC, "swept-keys");
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("swept-keys", "k", "v")).get();
        }
        browser.open("topic-empty?name=swept-keys").reloadUntil("deletes 1 offset").confirm("swept-keys")
                .click("Delete records").await("cleanup.policy does not include 'delete'");
    }

    @Test
    void theRegistrysTopicIsNotEmptied() throws Exception {
        cluster.register("kept", "\"null\"");

        browser.open("topic-empty?name=_schemas").reloadUntil("'tidemark schemas delete'");
    }

    @Test
    void theListIsFilteredAndPagedAndHasOnlyWhatTheUserMayDescribe() throws Exception {
        List<String> names = IntStream.range(100, 152).mapToObj(each -> "many-" + each).toList();
        cluster.admin.createTopics(names.stream().map(each -> new NewTopic(each, 1, (short) 1)).toList())
                .all().get();
        cluster.addUser("tina");
        cluster.grant("tina", AclOperation.DESCRIBE, ResourceType.TOPIC, "many-120");

        browser.open("topics").fill("Filter by name", "many-").await("52 topics")
                .until("the filter in the URL",
                        () -> browser.script("return location.search").equals("?q=many-"))
                .click("Next").await("many-151", "page 2 of 2");
        cluster.produce("many-151", "largest");
        browser.click("Local size").reloadUntil("Remote size many-151", "page 1 of 2")
                .fill("Filter by name", "many-15").await("2 topics", "Remote size many-151");
        browser.logIn("tina").open("topics").reloadUntil("1 topic").click("many-120").await("Leader 0 0 0");
        cluster.admin.deleteTopics(names).all().get();
    }
}
