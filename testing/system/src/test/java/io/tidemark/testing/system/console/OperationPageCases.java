package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationPageCases extends PageCases {
    @Test
    void aSchemaIsComparedWithItsEarlierVersions() throws Exception {
        ObjectNode schema = RestJson.object().put("type", "enum").put("name", "Colour").put("doc", HOSTILE);
        for (String symbol : List.of("RED", "GREEN", "BLUE")) {
            schema.withArrayProperty("symbols").insert(0, symbol);
            cluster.register(HOSTILE, schema.toString());
        }

        browser.open("schemas").click(HOSTILE).await(HOSTILE, "Changes since version 2", "+ \"BLUE\"")
                .fill("Compared with", "1").click("Show").await("Changes since version 1", "+ \"GREEN\"");
    }

    @Test
    void aVersionIsCheckedBeforeItIsRegistered() throws Exception {
        cluster.register("part", "{\"type\":\"fixed\",\"name\":\"Part\",\"size\":1}");
        String schema = "{\"type\":\"record\",\"name\":\"W\",\"fields\":[{\"name\":\"p\",\"type\":\"Part\"}%s]}";
        browser.open("schemas").click("Register schema").fill("Subject", "whole")
                .fill("Schema", schema.formatted("")).fill("References", "Part=part")
                .click("Check compatibility")
                .await("not registered yet").click("Register").await("Registered version 1");

        browser.click("New version").click("Register").await("already version 1")
                .fill("Schema", HOSTILE)
                .until("no verdict", () -> !browser.text().contains("already version"))
                .click("Register").until("a refusal", () -> !browser
                        .script("return `${document.querySelector('[role=alert]:not([hidden])')}`")
                        .equals("null"))
                .fill("Schema", schema.formatted(",{\"name\":\"added\",\"type\":\"int\"}")).click("Register")
                .await("with compatibility BACKWARD, refuses", "added")
                .fill("Schema", schema.formatted(",{\"name\":\"added\",\"type\":\"int\",\"default\":0}"))
                .click("Register").await("Registered version 2", "Changes since version 1");
        assertThat(cluster.nodes.process(1).output())
                .containsPattern("User:admin .*POST /subjects/whole/versions");
    }

    @Test
    void aBrokersSettingsAreShownWithoutItsSecrets() {
        browser.open("nodes").clickInRow("Broker 2", "Settings").await("Settings of broker 2")
                .fill("Filter by name", "node.id").await("node.id 2 File")
                .fill("Filter by name", "jaas").await("jaas.config hidden");
        assertThat(browser.text()).doesNotContain("user_admin");
        browser.open("broker-configs?broker=9").await("Broker 9 does not run");
    }

    @Test
    void aMoveShowsItsProgressAndIsCancelled() throws Exception {
        List<PlannedMove> moves = new ArrayList<>();
        for (String topic : List.of("moving", "remaining")) {
            cluster.admin.createTopics(List.of(
                    new NewTopic(topic, Map.of(0, List.of(1))).configs(Map.of("min.insync.replicas", "1"))))
                    .all().get();
            cluster.produce(topic, Collections.nCopies(8, "x".repeat(900_000)).toArray(String[]::new));
            moves.add(new PlannedMove(new TopicPartition(topic, 0), List.of(1), List.of(2), 0));
        }
        try (ClusterClient client = connect()) {
            new CopyThrottle(client).set(moves, 1_000);
            new Reassignments(client).start(moves);
        }

        browser.open("reassignments").await("2 partitions to go");
        // The form of a preview from before this move names no partition.
        assertThat(cluster
                .call(ConsoleCluster.ADMIN, "POST", "reassignments-cancel?topic=moving", "confirm=moving")
                .statusCode()).isEqualTo(303);
        browser.open("reassignments").await("2 partitions to go").clickInRow("moving", "Cancel")
                .confirm("moving").click("Cancel moves").await("1 partition to go");
        // The other move ends with no command or page to watch it.
        try (ClusterClient client = connect()) {
            new CopyThrottle(client).setRate(1_000_000_000);
        }
        browser.await("No moves");
        browser.open("topic-configs?name=moving").reloadUntil("leader.replication.throttled.replicas Default")
                .click("Partitions").await("0 1 Leader 0 8 8");
    }

    private ClusterClient connect() throws CommandException {
        return ConnectionOptions.of(null, null)
                .connect(cluster.settings(ConsoleCluster.ADMIN).entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().toString())));
    }

    @Test
    void theBalanceIsPlannedAndSwitched() {
        browser.open("balance").await("The plan copies").click("Balance automatically")
                .await("The automatic balance is on");
        browser.click("Balance").reloadUntil("Stop balancing").click("Stop balancing")
                .await("The automatic balance is off");
    }

    @Test
    void aMirrorIsShownPausedAndResumed(@TempDir Path directory) throws Exception {
        try (TidemarkCluster source = TidemarkCluster.create(directory,
                Path.of(System.getProperty("tidemark.home"), "bin", "tidemark"), 1,
                TidemarkCluster.PATIENT)) {
            source.startAll();
            CreatedTopics.createUnreplicated(source.bootstrapServers(), "copied");
            var created = cluster.run(ConsoleCluster.ADMIN, "mirror", "create", "old", "--from",
                    source.bootstrapServers(), "--topics", "copied");
            assertThat(created.exitCode()).as("%s", created).isZero();

            browser.open("mirrors").click("old").await("State copying", "copied 0").click("Pause")
                    .click("Pause mirror").await("State paused")
                    .click("Resume").click("Resume mirror").await("State copying");
            var promoted = cluster.run(ConsoleCluster.ADMIN, "mirror", "failover", "old", "--yes");
            assertThat(promoted.exitCode()).as("%s", promoted).isZero();
            browser.await("State promoted");
        }
    }
}
