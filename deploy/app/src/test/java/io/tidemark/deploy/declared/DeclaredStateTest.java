package io.tidemark.deploy.declared;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.cluster.ClusterWait;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.declared.StateReader;
import io.tidemark.common.admin.reconcile.Reconciler;
import io.tidemark.common.admin.reconcile.Reconciler.PlanRules;
import io.tidemark.common.admin.reconcile.Reconciler.Purpose;
import io.tidemark.common.admin.reconcile.StatePlan;
import io.tidemark.common.admin.registry.RegistryClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands against one node. Each test has a team of its own, for whose name its files have a {@code $}. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeclaredStateTest {
    private static final String PASSWORD = "s3cret-of-a-test";
    private static final String SCOPE = "scope: {topics: $.*, users: $-*, groups: $.*, subjects: $.*}\n";
    private static final String TEAM = SCOPE + """
            topics:
              - {name: $.orders, partitions: 2, config: {retention.ms: 7d, cleanup.policy: 'delete, compact'}}
            users:
              - {name: $-app, passwordFile: password, mechanisms: [SCRAM-SHA-256, SCRAM-SHA-512]}
            acls:
              - {user: $-app, consumer: true, topic: $.orders, group: $.work}
              - {user: $-app, deny: true, operation: Write, topic: $.orders}
            quotas:
              - {user: $-app, limits: {producer_byte_rate: 5MB}}
            groups:
              - {name: $.work, config: {share.record.lock.duration.ms: 20s}}
            schemas:
              - subject: $.orders-value
                compatibility: FULL
                references: {money.proto: $.money@1}
                schema: 'syntax = "proto3"; import "money.proto"; message Order { Money total = 1; }'
              - subject: $.money
                schema: 'syntax = "proto3"; message Money { int64 cents = 1; string unit = 2; }'
                earlier: [schema: 'syntax = "proto3"; message Money { int64 cents = 1; }']
            """;

    private Path root;
    private EmbeddedNode node;
    private String clusterId;
    private String team = "";
    private int teams;

    @BeforeAll
    void startNode(@TempDir Path directory) throws Exception {
        root = directory;
        node = new EmbeddedNode(root.resolve("node"), "");
        clusterId = node.clusterId();
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        node.stop();
    }

    @BeforeEach
    void nextTeam() throws IOException {
        team = "team" + teams++;
        Files.writeString(Files.createDirectory(root.resolve(team)).resolve("password"), PASSWORD + "\r\n");
    }

    private String ofTeam(String text) {
        return text.replace("$", team);
    }

    /** Replaces the team's file, whose first line names the cluster. */
    private void declare(String yaml) throws IOException {
        Files.writeString(root.resolve(team).resolve("team.yaml"),
                "cluster: " + clusterId + "\n" + ofTeam(yaml));
    }

    private String line(String command) {
        return ofTeam(command) + (command.matches("(diff|apply).*") ? " -f " + root.resolve(team) : "");
    }

    /** Runs a command, and returns its output with a {@code $} for the team. */
    private String run(int code, String command) throws IOException {
        return shown(node.run(line(command)).expect(code));
    }

    private String runAs(String user, int code, String command) throws IOException {
        return shown(node.runAs(ofTeam(user), PASSWORD, line(command)).expect(code));
    }

    private String shown(String output) {
        assertThat(output).doesNotContain(PASSWORD);
        return output.replace(root.resolve(team) + "/", "").replace(team, "$");
    }

    private void apply(String yaml) throws IOException {
        declare(yaml);
        run(0, "apply");
    }

    @Test
    void afterApplyTheDiffIsEmptyAndTheUserHasItsRights() throws IOException {
        declare(TEAM);
        assertThat(run(3, "diff")).contains("+ topic $.orders", "retention.ms: 604800000 (7 days)",
                "+ user $-app",
                "+ acl deny User:$-app Write on topic $.orders", "+ quota user $-app", "+ group $.work");
        run(0, "apply --dry-run");
        assertThat(run(0, "topics list")).doesNotContain("$.orders");

        run(0, "apply");

        assertThat(run(0, "diff --prune")).isEqualTo("No changes.\n");
        assertThat(run(0, "apply --prune")).isEqualTo("No changes.\n");
        assertThat(runAs("$-app", 0, "topics list")).contains("$.orders");
    }

    @Test
    void anExportSetsUpAnEmptyClusterWhoseExportIsEqual() throws Exception {
        apply(TEAM);
        String export = ofTeam("export --scope $.* --scope $-*");
        String first = node.run(export).out();
        assertThat(PublishedSchemaTest.schemaErrors(first)).isEmpty();
        Path file = Files.writeString(root.resolve("export.yaml"), first);
        node.run("diff --prune -f " + file).expect(0);
        Files.writeString(root.resolve(team).resolve(ofTeam("$-app")), PASSWORD);

        EmbeddedNode empty = new EmbeddedNode(root.resolve("empty"), "");
        try {
            String apply = "apply -f " + file + " --passwords " + root.resolve(team);
            assertThat(empty.run(apply).expect(1)).contains("export.yaml:1: the file is for the cluster");
            empty.run(apply + " --cluster-id=" + clusterId).expect(1);
            empty.run(apply + " --cluster-id=" + empty.clusterId()).expect(0);

            assertThat(empty.run(export).out()).isEqualTo(first.replace(clusterId, empty.clusterId()));
        } finally {
            empty.stop();
        }
    }

    @Test
    void aPasswordThatDiffersIsDriftAndAMissingOneStopsOnlyApply() throws IOException {
        apply(TEAM);
        Path other = Files.writeString(root.resolve("other"), "other");
        run(0, "users set-password $-app --password-file " + other);

        assertThat(run(3, "diff")).contains("~ user $-app\n    password: another one");
        run(0, "apply");
        runAs("$-app", 0, "topics list");

        declare(TEAM.replace("passwordFile: password", "passwordFile: " + PASSWORD));
        assertThat(run(0, "diff")).contains("team.yaml:6: user $-app: its password is not compared");
        assertThat(run(1, "apply"))
                .contains("team.yaml:6: user $-app: the file of its password cannot be read");
        declare(TEAM.replace("passwordFile: password", "passwordEnv: " + PASSWORD));
        assertThat(run(1, "apply"))
                .contains("team.yaml:6: user $-app: the variable of its 'passwordEnv' is not set");
    }

    @Test
    void nothingChangesUntilLossAndReorderingAreConfirmed() throws IOException {
        apply("topics: [{name: $.a, partitions: 1}, {name: $.b, partitions: 1}]");
        run(0, "produce $.a --whole-file" + (" " + root.resolve(team).resolve("team.yaml")).repeat(3));
        declare("topics: [{name: $.a, config: {retention.ms: 30}}, {name: $.b, partitions: 2}, {name: $.c}]");

        assertThat(run(1, "apply")).containsSubsequence("+ topic $.c", "These changes need a confirmation:",
                "~ topic $.a", "! deletes", "3 records", "partitions: 1 → 2", "! new records of a key",
                "Nothing was changed");
        run(1, "apply --confirm-partitions --confirm-topic $.b");
        assertThat(run(3, "diff --json")).contains("\"create\"", "\"risk\":\"data\"", "\"risk\":\"order\"");

        run(1, "apply --confirm-partitions --keep-going");
        assertThat(run(3, "diff")).contains("$.a").doesNotContain("$.b", "$.c");
        run(0, "apply --confirm-topic $.a");
    }

    @Test
    void theSameChangeOfTwoTopicsIsALossOnlyForTheOneWithRecords() throws IOException {
        apply("topics: [{name: $.empty}, {name: $.full}]");
        run(0, "produce $.full --whole-file " + root.resolve(team).resolve("team.yaml"));
        declare("topics: [{name: $.empty, config: &c {retention.ms: 30s}}, {name: $.full, config: *c}]");

        assertThat(run(3, "diff")).containsSubsequence("$.empty", "deletes no records yet",
                "need a confirmation",
                "$.full", "! deletes", "1 record", "2 to update, 1 of them to confirm");
    }

    @Test
    void aRetentionWithoutItsUnitNeedsAConfirmationEvenForAnEmptyTopic() throws IOException {
        apply("topics: [{name: $.empty}]");
        declare("topics: [{name: $.empty, config: {retention.ms: 7}}]");

        assertThat(run(1, "apply")).contains("! deletes no records yet, but would keep hardly any new ones");
        run(1, "configs set --topic $.empty retention.ms=7");
    }

    @Test
    void whatCannotBeDoneNamesItsLineAndStopsAllUnlessApplyKeepsGoing() throws IOException {
        apply("topics: [{name: $.grown, partitions: 2}]");
        declare("""
                topics:
                  - {name: $.grown, partitions: 1, replicas: 2}
                  - {name: $.wide, replicas: 5}
                  - name: $.typo
                    config: {retention.sm: 1}
                  - {name: $.good}
                users: [{name: $-new}]
                schemas: [{subject: $.bad, type: avro, schema: '{"type": "none"}'}]
                """);

        assertThat(run(1, "apply")).contains("team.yaml:3: topic $.grown: it has 2 partitions",
                "needs 2 replicas",
                "team.yaml:4: topic $.wide", "team.yaml:6: topic $.typo", "did you mean retention.ms?",
                "team.yaml:8: user $-new: it needs a password", "team.yaml:9: schema $.bad");
        assertThat(run(0, "topics list")).doesNotContain("$.good");

        assertThat(run(1, "apply --keep-going --keep-layout")).doesNotContain("team.yaml:3");
        assertThat(run(0, "topics list")).contains("$.good");
        run(2, "apply --keep-going --prune");
    }

    @Test
    void onlyPruneRemovesAndOnlyWithinTheScope() throws IOException {
        apply(TEAM.replace("topics:\n", """
                topics:
                  - {name: other-$, config: {retention.ms: 9d}}
                  - {name: $.app-store-changelog}
                  - {name: $.safe, config: {deletion.protection.enable: true}}
                """).replace("acls:\n", "acls:\n  - {user: other-$, operation: Read, topic: $.orders}\n"));
        declare("topics: [{name: other-$}]");
        assertThat(run(1, "apply --prune --yes")).contains("the files name none");
        declare(SCOPE + "topics: [{name: other-$}]");
        assertThat(run(0, "apply --yes")).contains("topic $.orders: not removed without --prune",
                "No changes.");
        assertThat(run(1, "apply --prune"))
                .contains("- topic $.orders\n    ! it is deleted and kept for up to");

        run(0, "apply --prune --yes");

        assertThat(shown(node.run("export").out()).lines().filter(each -> each.contains("$")))
                .containsExactly(
                        "  - name: other-$", "  - name: $.app-store-changelog", "  - name: $.safe",
                        "  - user: other-$",
                        "    topic: $.orders");
        assertThat(run(0, "diff --prune")).contains("(9 days); it is outside the scope");
        declare(TEAM);
        assertThat(run(3, "diff")).contains("'tidemark topics undelete $.orders'");
    }

    @Test
    void theRightOfABrokerIsRemovedOnlyWithAConfirmation() throws IOException {
        apply("acls: [{user: $-node, cluster: true, operation: ClusterAction}]");
        declare(SCOPE + "acls: []");

        assertThat(run(1, "apply --prune")).contains("! a broker that logs in as this user stops");
    }

    @Test
    void theCopyOfAMirrorIsNotPruned() throws Exception {
        EmbeddedNode source = new EmbeddedNode(root.resolve("source"), "");
        try {
            source.run(ofTeam("topics create $.copy")).expect(0);
            node.runMirror(ofTeam("mirror create $ --topics $.copy --from " + source.servers())).expect(0);
            declare(SCOPE + "topics: []");

            ClusterWait.until(() -> node.clusterTopics().contains(ofTeam("$.copy")),
                    exists -> exists ? Optional.empty() : Optional.of("the copy"), Duration.ofMinutes(1),
                    new PrintWriter(Writer.nullWriter()));

            assertThat(run(0, "apply --prune --yes")).contains("topic $.copy: it is the copy of a mirror");
        } finally {
            source.stop();
        }
    }

    @Test
    void pruneNeedsANamedCluster() throws IOException {
        Files.writeString(root.resolve(team).resolve("team.yaml"), ofTeam(SCOPE + "topics: []"));

        assertThat(run(1, "apply --prune --yes")).contains("add 'cluster: " + clusterId + "'");
    }

    @Test
    void aChangedSchemaGivesItsReferrersNewVersionsAndAnIncompatibleOneIsRefused() throws IOException {
        String latest = TEAM.replace("$.money@1", "$.money");
        apply(latest);
        declare(latest.replace("unit = 2;", "unit = 2; bool exact = 3;"));
        assertThat(run(0, "apply").lines()).filteredOn(each -> each.matches(" {4}[-+].*"))
                .containsExactly("    +  bool exact = 3;");
        assertThat(run(0, "schemas get $.orders-value")).contains("money.proto=$.money:3");

        declare(latest.replace("string unit = 2;", "int64 unit = 2;"));
        assertThat(run(1, "diff")).contains("the registry would refuse the schema",
                "$.money, which is refused");

        declare(latest);
        assertThat(run(0, "diff")).contains("schema $.money: version 3; another schema refers to it");
        assertThat(run(0, "apply --prune --yes")).containsSubsequence("- schema $.orders-value",
                "- schema $.money");
    }

    @Test
    void whatACallerMayNotSeeIsNeitherMissingNorPruned() throws IOException {
        String reviewer = """
                users: [{name: $-ci, passwordFile: password}]
                acls: [{user: $-ci, cluster: true, operation: [Describe, DescribeConfigs]},
                       {user: $-ci, topic: $.open, prefixed: true, operation: [Describe, DescribeConfigs]}]
                """;
        apply(reviewer + "topics: [{name: $.hidden}]");

        assertThat(runAs("$-ci", 1, "diff")).contains("topic $.hidden: you need Describe on it")
                .doesNotContain("+ topic");
        assertThat(runAs("$-ci", 1, "export --only topics")).contains("You may not describe")
                .doesNotContain("topics:");

        declare(reviewer + "scope: {topics: $.*}\ntopics: [{name: $.open}]");
        assertThat(runAs("$-ci", 3, "diff --prune")).contains("+ topic $.open", "Hidden topics in the scope",
                "Passwords are not compared", "has not checked").doesNotContain("$.hidden");
        assertThat(runAs("$-ci", 1, "apply")).contains("topic $.open: you need Create on it");
    }

    @Test
    void aCallerKeepsItsOwnLoginAndRights() throws IOException {
        apply("""
                users: [{name: $-ci, passwordFile: password}, {name: $-old, passwordFile: password}]
                acls: [{user: [$-ci, $-old], cluster: true, operation: All}]
                """);

        declare("scope: {users: $-*}\nusers: []");
        assertThat(runAs("$-ci", 1, "apply --prune")).contains("its password cannot be brought back");
        assertThat(runAs("$-ci", 0, "apply --prune --yes")).contains("- user $-old", "- acl allow User:$-old",
                "user $-ci: your own login", "your own rights");
        runAs("$-ci", 0, "diff --prune");

        Files.writeString(root.resolve(team).resolve("new"), "new");
        declare("""
                users: [{name: $-ci, passwordFile: new}]
                acls: [{user: [$-ci, '*'], cluster: true, operation: Alter, deny: true}]
                """);
        assertThat(runAs("$-ci", 1, "apply")).contains("this is your own login", "3 declarations cannot");
    }

    @Test
    void whereResourcesWithoutAclsAreOpenTheFirstAndTheLastAclAreGuarded() throws Exception {
        EmbeddedNode open = new EmbeddedNode(root.resolve("open"), "allow.everyone.if.no.acl.found=true\n");
        try {
            String options = " --cluster-id=" + open.clusterId() + " -f " + root.resolve(team);
            declare("users: [{name: ci, passwordFile: password}]");
            open.run("apply" + options).expect(0);

            declare("acls: [{user: app, topic: t, operation: Read}]");
            assertThat(open.runAs("ci", PASSWORD, "apply" + options).expect(1))
                    .contains("ends your own access");
            open.run("apply" + options).expect(0);

            declare("scope: {users: app}\nacls: []");
            assertThat(open.run("apply --prune" + options).expect(1)).contains("opens to everybody");
        } finally {
            open.stop();
        }
    }

    @Test
    void aRunThatEndsAfterAnyStageIsFinishedByTheNext() throws Exception {
        for (String yaml : List.of(TEAM, SCOPE + "topics: []")) {
            declare(yaml);
            List<String> stages = new ArrayList<>();
            while (!appliesAllInOneStage(stages))
                assertThat(stages).doesNotHaveDuplicates();

            assertThat(stages).hasSizeGreaterThan(4);
            assertThat(run(0, "diff --prune")).isEqualTo("No changes.\n");
        }
    }

    /** Makes a new plan, and breaks it off before its second stage. */
    private boolean appliesAllInOneStage(List<String> stages) throws CommandException {
        DeclaredState state = StateReader.read(List.of(root.resolve(team)), false, Assertions::fail);
        int before = stages.size();
        try (ClusterClient cluster = ClusterClient.connect(node.adminSettings());
                RegistryClient registry = RegistryClient
                        .ofSource(String.valueOf(node.adminSettings().get("schema.registry.url")), null)) {
            StatePlan plan = new Reconciler(cluster, () -> registry, (_, _) -> {}, state,
                    new PlanRules(true, false, Optional.empty(), Optional.empty(), Map.of()))
                    .plan(Purpose.APPLY);
            assertThat(plan.refused()).isEmpty();
            assertThat(plan.apply(false, stage -> {
                if (stages.size() > before)
                    throw new CancellationException();
                stages.add(stage);
            })).isEmpty();
            return true;
        } catch (CancellationException _) {
            return false;
        }
    }
}
