package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.SystemClock;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class RecordPageCases extends PageCases {
    private static final Pattern VALUE = Pattern.compile("<\\d+>");
    private static final String BIG = "9007199254740993";

    @Test
    void aRecordIsProducedShownExportedAndSentAgain() throws Exception {
        cluster.createTopic("typed", 1);
        cluster.createTopic("typed-again", 1);
        browser.open("records?topic=typed").click("Produce").fill("Key", HOSTILE)
                .fill("Value", HOSTILE + "\nb").fill("Headers", "<injected>=" + HOSTILE + "\nnone\nempty=")
                .click("Send").await("Wrote offset 0", HOSTILE)
                .click("Produce").fill("Format of the key", "Empty").fill("Format of the value", "Null")
                .click("Send").await("0 1 empty null")
                .click("Produce").fill("Value", "00 ff").fill("Format of the value", "Hex").click("Send")
                .await("0 2 null hex 00 ff");
        assertThat(export("Export CSV")).contains(",\"'=1\"\"' injected>", "Z\",\"\",,", "Z\",,\"00 ff\"");
        String original = export("Export JSON").lines().findFirst().orElseThrow();

        browser.click("0").await("Header <injected>", "Header none null", "Header empty text").click("hex")
                .await("3b 0a 62")
                .fill("To topic", "typed-agian").click("Send again").await("There is no topic")
                .fill("To topic", "_schemas").click("Send again").await("the registry's")
                .fill("To topic", "typed-again").click("Send again").await("Wrote offset 0 of typed-again-0");
        assertThat(export("Export JSON").strip()).endsWith(original.substring(original.indexOf("\"key\"")));
    }

    @Test
    void neitherEnterInTheKeyNorASecondClickSendsARecord() throws Exception {
        cluster.createTopic("once", 1);
        browser.open("produce?topic=once").script("""
                sessionStorage.sent = 0;
                document.addEventListener('htmx:beforeSend', () => sessionStorage.sent++);
                addEventListener('beforeunload', () => lastClicked.form.requestSubmit());""");
        browser.fill("Key", "k" + Keys.ENTER).fill("Value", "typed later").click("Send").await(
                "Wrote offset 0",
                "typed later");
        assertThat(browser.script("return sessionStorage.sent")).isEqualTo("1");
    }

    @Test
    void aRecordReachesItsKeyWhereverThatIs() throws Exception {
        cluster.createTopic("table", 4);
        cluster.run(ConsoleCluster.ADMIN, "topics", "alter", "table", "--config", "cleanup.policy=compact");
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("table", 0, "anna", "another key")).get();
            for (int partition : List.of(1, 2))
                producer.send(new ProducerRecord<>("table", partition, "ann", "old")).get();
        }
        browser.open("produce?topic=table").fill("Key", "ann").fill("Value", "new").click("Send")
                .await("Wrote offset 1 of table-1 and offset 1 of table-2")
                .click("Produce").fill("Key", "ann").fill("Format of the value", "Null").click("Send")
                .await("Wrote offset 2 of table-1 and offset 2 of table-2")
                .click("Produce").fill("Key", HOSTILE).fill("Format of the value", "Null").click("Send")
                .await("Nothing was deleted");

        cluster.addUser("willi");
        cluster.grant("willi", AclOperation.WRITE, ResourceType.TOPIC, "table");
        browser.logIn("willi").open("produce?topic=table").reloadUntil("Format of the value")
                .fill("Key", "anna").fill("Format of the value", "Null").click("Send")
                .await("The key may not be deleted", "User:willi may not Read topic table");
    }

    @Test
    void pagesFromEitherEndHaveEachRecordOnceInTheOrderOfTime() throws Exception {
        cluster.createTopic("paged", 3);
        long startMs = SystemClock.INSTANCE.wallMs();
        try (Producer<String, String> producer = new KafkaProducer<>(cluster.settings(ConsoleCluster.ADMIN),
                new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 70; i++)
                producer.send(new ProducerRecord<>("paged", i < 30 ? i % 3 : 1, startMs + i, "k" + i,
                        "<" + i + ">")).get();
        }
        List<String> all = IntStream.range(0, 70).mapToObj(each -> "<" + each + ">").toList();

        browser.open("records?topic=paged").await("Covered 50 of 70");
        assertThat(values()).isEqualTo(all.reversed().subList(0, 50));
        browser.click("Next").await("Covered all 70");
        assertThat(values()).isEqualTo(all.reversed().subList(50, 70));
        browser.fill("From", "@" + (startMs + 25)).click("Search").await("Covered all 45");
        assertThat(values()).isEqualTo(all.subList(25, 70));
        browser.fill("From", HOSTILE).click("Search").await("is none of").fill("From", "3")
                .fill("Partition", "2").fill("Key", "k11").click("Search")
                .await("1 record. Covered all 7 offsets", "<11>");
    }

    @Test
    void aFieldIsFoundInJsonAndAvroWithExactNumbers() throws Exception {
        cluster.createTopic("fields", 1);
        cluster.register("fields-value",
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"id\",\"type\":\"long\"}]}");
        cluster.produce("fields", "{\"id\":" + BIG + "}", "{\"id\":9007199254740992}", "no json");
        browser.open("produce?topic=fields").fill("Format of the value", "JSON, encoded by its schema")
                .fill("Value", "{\"id\":\"x\"}").click("Send").await("does not match")
                .fill("Value", "{\"id\":" + BIG + "}").click("Send").await("Wrote offset 3");

        browser.fill("Field", "id=" + BIG).click("Search")
                .await("2 records. Covered 3 of 4", "Skipped offset 2").click("3").await("Value schema", BIG);
        var search = cluster.run(ConsoleCluster.ADMIN, "search", "fields", "--field", "id=" + BIG, "--json");
        assertThat(search.out().lines()).hasSize(2);
        assertThat(search.exitCode()).isEqualTo(1);
        assertThat(cluster.run(ConsoleCluster.ADMIN, "search", "fields", "--text", "o js").out())
                .isEqualTo("0\t2\tnull\tno json\n");
    }

    @Test
    void aTopicWithSchemasIsWrittenAndSearchedAsItIsShown() throws Exception {
        cluster.createTopic("tiers", 1);
        cluster.register("tiers-key", "\"int\"");
        cluster.register("shop.Tier",
                "{\"type\":\"enum\",\"name\":\"Tier\",\"symbols\":[\"BASIC\",\"GOLD\"]}");
        browser.open("produce?topic=tiers").fill("Key", "42").fill("Value", "\"GOLD\"")
                .fill("Subject of the value", "shop.Tier").click("Send").await("Nothing was sent")
                .fill("Format of the value", "JSON, encoded by its schema").click("Send")
                .await("Wrote offset 0")
                .click("Produce").fill("Value", "\"BASIC\"").click("Send").await("Wrote offset 1");
        assertThat(browser.text()).containsPattern("0 1 null schema \\d+ \"BASIC\"");

        browser.open("records?topic=tiers&key=42").await("1 record. Covered all 2", "GOLD")
                .open("records?topic=tiers&text=BASIC").await("1 record. Covered all 2");
    }

    @Test
    void aProtobufRecordIsWrittenAsTheMessageOfTheNewestOne() throws Exception {
        cluster.createTopic("messages", 1);
        cluster.register("messages-value", "PROTOBUF",
                "syntax = 'proto3'; package shop; message Item { string id = 1; }"
                        + " message Order { string id = 1; int32 count = 2; }");

        browser.open("produce?topic=messages").fill("Value", "{\"id\":\"a\",\"count\":1}")
                .fill("Protobuf message of the value", "Order").fill("Format of the value", "Text")
                .click("Send").await("Nothing was sent")
                .fill("Format of the value", "JSON, encoded by its schema").click("Send")
                .await("Wrote offset 0")
                .click("Produce").fill("Value", "{\"id\":\"b\"}").click("Send")
                .await("Wrote offset 1", "{\"id\":\"b\",\"count\":0}");
    }

    @Test
    void integersAndWhiteSpaceAreWrittenShownAndFound() throws Exception {
        cluster.createTopic("counts", 1);
        cluster.register("counts-unrelated", "\"boolean\"");
        // It begins like a payload of the first schema.
        String count = Long.toString((1 << 24) + 0xffffff);
        browser.open("produce?topic=counts").fill("Key", "7").fill("Format of the key", "32-bit integer")
                .fill("Value", count).fill("Format of the value", "64-bit integer").click("Send")
                .await("0 0 int32 7 int64 " + count)
                .click("Produce").fill("Key", "8").fill("Value", "-300").click("Send")
                .await("0 1 int32 8 int64 -300")
                .fill("Key", "7").click("Search").await("1 record. Covered all 2", count)
                .fill("Key", "").fill("Text", "-300").click("Search")
                .await("1 record. Covered all 2", "int32 8")
                .click("1").await("Key int32", "Value int64")
                .open("records?topic=counts&key=00+00+00+08").await("1 record. Covered all 2")
                .open("records?topic=counts&text=absent").await("0 records. Covered all 2");
        for (String condition : List.of("--key=8", "--text=-300"))
            assertThat(cluster.run(ConsoleCluster.ADMIN, "search", "counts", condition, "--key-format=int32",
                    "--value-format=int64").out()).isEqualTo("0\t1\t8\t-300\n");

        String spaced = "\n  a\t b ";
        cluster.produce("counts", spaced);
        for (String page : List.of("records?topic=counts&from=2", "record?topic=counts&offset=2"))
            assertThat(browser.open(page).await("a b")
                    .script("return [...document.querySelectorAll('.verbatim')].at(-1).innerText"))
                    .isEqualTo(spaced);
    }

    @Test
    void aTailThatWasStoppedContinuesWithoutAGap() throws Exception {
        cluster.createTopic("tailed", 2);
        cluster.produce("tailed", "<0>");
        browser.open("records?topic=tailed").click("Tail").await("Waiting for new records");
        cluster.produce("tailed", "<1>");
        browser.await("<1>").click("Stop").await("Stopped");
        cluster.produce("tailed", "<2>", "<3>");

        browser.click("Continue").await("<3>");
        assertThat(values()).containsExactly("<3>", "<2>", "<1>");
    }

    @Test
    void readingNeedsMoreThanDescribeAndIsAudited() throws Exception {
        cluster.admin.createTopics(List.of(new NewTopic("guarded", Map.of(0, List.of(ConsoleCluster.NODES)))))
                .all().get();
        cluster.produce("guarded", "confidential");
        cluster.addUser("rita");
        cluster.grant("rita", AclOperation.DESCRIBE, ResourceType.TOPIC, "guarded");
        browser.logIn("rita").open("records?topic=guarded").await("User:rita may not Read topic guarded")
                .open("record?topic=guarded&partition=0&offset=0").await("may not Read");

        cluster.grant("rita", AclOperation.READ, ResourceType.TOPIC, "guarded");
        browser.reloadUntil("confidential").click("Send again")
                .await("User:rita may not Write topic guarded");
        assertThat(cluster.nodes.process(ConsoleCluster.NODES).output())
                .contains("User:rita from 127.0.0.1: Search reads topic guarded");
    }

    private List<String> values() {
        return VALUE.matcher(browser.text()).results().map(MatchResult::group).toList();
    }

    private String export(String link) throws Exception {
        return cluster.call(ConsoleCluster.ADMIN, "GET",
                browser.await(link).script(
                        "return [...document.links].find(each => each.text === '" + link + "').href"),
                "").body();
    }
}
