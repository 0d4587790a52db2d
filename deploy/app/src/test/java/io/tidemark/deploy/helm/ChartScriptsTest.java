package io.tidemark.deploy.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSetting;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.StateReader;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.deploy.Tidemark;
import io.tidemark.deploy.helm.RenderedChart.ProgramExit;
import io.tidemark.deploy.security.ClusterFiles;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the pods' scripts with the files and variables that the chart gives them. */
@EnabledIf(value = "io.tidemark.deploy.helm.RenderedChart#hasHelm", disabledReason = "needs helm")
class ChartScriptsTest {
    private static final String PRINTS_ARGUMENTS = "printf '%s\\n' \"$@\"";
    private static final String FAILS = "echo \"$*.\" >&2; exit 1";

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("io.tidemark.deploy.helm.ChartTemplatesTest#variants")
    void everyNodeAcceptsItsConfiguration(String variant) throws Exception {
        RenderedChart chart = RenderedChart.of(variant);
        chart.mount(directory);
        mountCertificates();
        for (JsonNode set : chart.all("StatefulSet")) {
            for (int index = 0; index < set.requiredAt("/spec/replicas").asInt(); index++) {
                String[] arguments = start(set, index, "zone-a").successfulOutput().split("\n", 0);
                StringWriter report = new StringWriter();
                PrintWriter out = new PrintWriter(report);

                assertThat(Tidemark.run(arguments, Map.of(), out, out)).as("%s", report).isZero();
                assertThat(report.toString())
                        .doesNotContainPattern("(?m)^ *\\S+ +(ignored|no effect)");
            }
        }
    }

    /** Gives the nodes' files a key and an authority in place of each Secret. */
    private void mountCertificates() throws Exception {
        Path issued = directory.resolve("security");
        ClusterFiles.writeLocal(issued, List.of(9092), SystemClock.INSTANCE, SystemRandomness.INSTANCE);
        for (String secret : List.of("nodes", "clients", "external")) {
            Path mount = Files.createDirectories(directory.resolve("tls").resolve(secret));
            Files.copy(issued.resolve("ca.pem"), mount.resolve("ca.crt"));
            Files.copy(issued.resolve("node-1/node.pem"), mount.resolve("tls.key"));
            Files.copy(issued.resolve("node-1/node.pem"), mount.resolve("tls.crt"));
        }
        try (var files = Files.newDirectoryStream(directory, "*.properties")) {
            for (Path each : files)
                Files.writeString(each,
                        Files.readString(each).replace("/etc/tidemark-tls", directory + "/tls"));
        }
    }

    @Test
    void aPodsIndexDecidesItsRolesAndAddress() throws Exception {
        RenderedChart chart = RenderedChart.of("node-ports", "--set-json=brokers.idOffset=1000000");
        chart.mount(directory);
        JsonNode set = chart.get("StatefulSet", "tidemark");

        assertThat(start(set, 2, "a").output()).contains("node.id=1000002\n", "roles=broker,controller\n");
        assertThat(start(set, 3, "b").output()).contains("roles=broker\n", "broker.rack=b\n",
                "EXTERNAL://[2001:db8::1]:31103\n");
        assertThat(chart.get("Service", "tidemark-external-3").findValuesAsText("nodePort"))
                .containsExactly("31103");
        assertThat(start(set, 3, "").output()).contains("has no zone").doesNotContain("--override");
    }

    private ProgramExit start(JsonNode set, int index, String zone) throws Exception {
        Map<String, String> variables = RenderedChart.variables(set);
        variables.replace("POD_NAME", set.at("/metadata/name").asText() + "-" + index);
        variables.replace("HOST_IP", "2001:db8::1");
        variables.replace("VOLUME", directory.toString());
        variables.replace("ZONE", zone);
        variables.replace("ZONE_FILE", Files.writeString(directory.resolve("zone"), zone).toString());
        return RenderedChart.bash(directory, PRINTS_ARGUMENTS, variables, directory + "/start.sh", "--check");
    }

    @Test
    void valuesStayTextInPropertiesAndScripts() throws Exception {
        RenderedChart.of("secured", """
                --set-json=config={"big": 1000000000000, "ratio": 0.5, "text": " a\\\\b\\nnode.id=9"}\
                """).mount(directory);

        Properties read = new Properties();
        read.load(new StringReader(Files.readString(directory.resolve("broker.properties"))));
        assertThat(read).containsAllEntriesOf(
                Map.of("big", "1000000000000", "ratio", "0.5", "text", " a\\b\nnode.id=9"));
        DeclaredState declared = declaredState();
        assertThat(declared.topics().getFirst().config()).extractingByKey("retention.bytes")
                .extracting(DeclaredSetting::value).isEqualTo("1000000000");
        assertThat(declared.acls().keySet()).map(each -> each.pattern().name())
                .contains("billing's $(group)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain    | image.tag=next                        | 0 | left behind
            plain    | brokers.replicas=6                    | 0 | left behind
            plain    | brokers.replicas=3                    | 1 | brokers can-remove --wait 10s 13 14.
            plain    | controllers.replicas=1                | 1 | only while the quorum works
            plain    | controllers.separate=true             | 1 | runs with controllers.separate=false
            plain    | brokers.idOffset=100                  | 1 | runs with brokers.idOffset=10.
            separate | controllers.idOffset=2000             | 1 | runs with controllers.idOffset=1000
            plain    | tls.enabled=true,tls.existingSecret=a | 1 | runs with tls.enabled=false
            """)
    void withoutAClusterTheGuardPassesOnlyWhatRemovesNothing(String variant, String change, int code,
            String reason) throws Exception {
        String running = "--set=brokers.replicas=5,brokers.idOffset=10";
        RenderedChart.of(variant, running).mount(directory);

        ProgramExit exit = hook("guard", RenderedChart.of(variant, running, "--set=" + change), FAILS);

        assertThat(exit.output()).contains(reason);
        assertThat(exit.code()).isEqualTo(code);
    }

    @Test
    void loginsAreSwitchedOffOnlyOnPurpose() throws Exception {
        String tls = "--set=tls.enabled=true,tls.existingSecret=a";
        RenderedChart.of("plain", tls, "--set=auth.enabled=true").mount(directory);

        ProgramExit forgotten = hook("guard", RenderedChart.of("plain", tls), FAILS);
        assertThat(forgotten.code()).isOne();
        assertThat(forgotten.output()).contains("auth.allowRemoval");
        for (String value : List.of("auth.enabled", "auth.allowRemoval"))
            assertThat(
                    hook("guard", RenderedChart.of("plain", tls, "--set=" + value + "=true"), FAILS).code())
                    .isZero();
    }

    /** No guard runs when a release is installed over the claims of an earlier one. */
    @Test
    void aVolumeThatRequiredLoginsIsOpenedOnlyOnPurpose() throws Exception {
        assertThat(startFirstPod(RenderedChart.of("secured")).code()).isZero();

        ProgramExit forgotten = startFirstPod(RenderedChart.of("plain"));
        assertThat(forgotten.code()).isOne();
        assertThat(forgotten.output()).contains("auth.allowRemoval").doesNotContain("--override");

        assertThat(startFirstPod(RenderedChart.of("plain", "--set=auth.allowRemoval=true")).code()).isZero();
        assertThat(startFirstPod(RenderedChart.of("plain")).code()).isZero();
    }

    private ProgramExit startFirstPod(RenderedChart chart) throws Exception {
        chart.mount(directory);
        return start(chart.get("StatefulSet", "tidemark"), 0, "a");
    }

    @Test
    void duringARecoveryTheNodeWaitsAndTheCommandGetsItsSettings() throws Exception {
        RenderedChart chart = RenderedChart.of("plain", "--set=quorumRecovery=true");
        chart.mount(directory);
        Map<String, String> variables = RenderedChart.variables(chart.get("StatefulSet", "tidemark"));
        variables.putAll(Map.of("VOLUME", directory.toString(), "POD_NAME", "tidemark-1"));
        String script = directory + "/start.sh";

        assertThat(RenderedChart.bash(directory, PRINTS_ARGUMENTS, variables, script, "recover", "--yes")
                .successfulOutput().lines()).startsWith("quorum", "recover", directory + "/broker.properties")
                .contains("--override=node.id=1").endsWith("--yes");
        // The value is removed during the first pause.
        assertThat(RenderedChart.bash(directory, PRINTS_ARGUMENTS, variables, "-c",
                "sleep() { echo waited; rm \"$VOLUME/quorum-recovery\"; }; source \"$0\"", script)
                .successfulOutput().lines()).containsSequence("waited", "node");
    }

    @Test
    void theHeapIsSetAsInTheImage() throws Exception {
        RenderedChart chart = RenderedChart.of("plain",
                "--set=pods.extraEnv[0].name=KAFKA_HEAP_OPTS,pods.extraEnv[0].value=-Xmx1g");
        chart.mount(directory);
        Map<String, String> variables = RenderedChart.variables(chart.get("StatefulSet", "tidemark"));
        variables.replace("VOLUME", directory.toString());

        assertThat(
                RenderedChart.bash(directory, "echo \"$TIDEMARK_OPTS\"", variables, directory + "/start.sh")
                        .successfulOutput())
                .contains("-Xmx1g");
    }

    @Test
    void theGuardPassesTheFirstInstallation() throws Exception {
        assertThat(hook("guard", RenderedChart.of("secured"), FAILS).code()).isZero();
        assertThat(hook("rollout", RenderedChart.of("secured"), FAILS).code()).isZero();
    }

    @Test
    void aControllerIsRemovedOnlyWithoutItsVote() throws Exception {
        RenderedChart.of("separate").mount(directory);
        RenderedChart smaller = RenderedChart.of("separate", "--set=controllers.replicas=2");
        String quorum = """
                echo '{"nodes":[{"node":1001,"role":"voter"},{"node":1002,"role":"ROLE"}]}'""";

        for (String role : List.of("active", "voter"))
            assertThat(hook("guard", smaller, quorum.replace("ROLE", role)).code()).isOne();
        assertThat(hook("guard", smaller, quorum.replace("ROLE", "observer")).code()).isZero();
    }

    @Test
    void onlyTheBrokersOfRemovedPodsAreUnregistered() throws Exception {
        RenderedChart chart = RenderedChart.of("plain", "--set=brokers.idOffset=10");

        assertThat(hook("unregister", chart, """
                [ "$2" = list ] || exec echo "$@"
                printf '{"address":"%s:9094"}\\n' tidemark-2.$DOMAIN tidemark-3.$DOMAIN tidemark-4.elsewhere
                """).successfulOutput()).isEqualTo("brokers unregister --if-exists --wait 3m 13\n");
        assertThat(hook("unregister", chart, FAILS).successfulOutput()).contains("does not answer");
    }

    @Test
    void theValuesBecomeAFileForApplyInWhichTheEntriesOfATopicAddUp() throws Exception {
        RenderedChart
                .of("secured",
                        """
                                --set-json=topics=[{"name": "010", "partitions": 6, "replicas": 2, "config": {"a": 1, "b": true}},\
                                {"name": "no", "partitions": 1}, {"name": "010", "partitions": 4, "config": {"a": ""}}]\
                                """)
                .mount(directory);

        DeclaredState declared = declaredState();

        assertThat(declared.topics())
                .extracting(DeclaredTopic::name, DeclaredTopic::partitions, DeclaredTopic::replicas)
                .containsExactly(tuple("010", Optional.of(6), Optional.of(2)),
                        tuple("no", Optional.of(1), Optional.of(3)));
        assertThat(declared.topics().getFirst().config().values()).map(DeclaredSetting::value)
                .containsExactly("", "true");
        assertThat(declared.users().getLast().passwordFile())
                .contains(Path.of("/etc/tidemark-passwords/billing"));
        assertThat(declared.acls()).hasSize(7);
    }

    private DeclaredState declaredState() throws CommandException {
        return StateReader.read(List.of(directory.resolve("declared.yaml")), false, Assertions::fail);
    }

    @Test
    void theJobConfirmsALossOnlyForTheTopicsThatSaySoAndFailsIfApplyDoes() throws Exception {
        RenderedChart chart = RenderedChart.of("secured", """
                --set-json=topics=[{"name": "sure", "partitions": 1, "confirmDeletion": true},\
                {"name": "unsure", "partitions": 1}]\
                """);

        ProgramExit exit = hook("provision", chart, """
                [ "$1" = apply ] || exec printf '{"state":"running"}\\n%.0s' 1 2 3
                echo "$@"; exit 1
                """);

        assertThat(exit.code()).isOne();
        assertThat(exit.output())
                .isEqualTo("apply --file=/etc/tidemark/declared.yaml --keep-going --keep-layout"
                        + " --confirm-partitions --confirm-topic=sure\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain    | image.tag=next                    | none         | 0 | No ready pod
            plain    | image.tag=next                    | k-0          | 1 | stop tidemark-1 while tidemark-0 is
            plain    | image.tag=next                    | k-1          | 1 | stop tidemark-2 while tidemark-1 is
            plain    | image.tag=next                    | k-[12]       | 0 | No ready pod
            plain    | image.tag=next                    | k-?          | 0 | No ready pod
            plain    | brokers.replicas=5                | k-0          | 0 | No pod is restarted
            separate | config.num\\.partitions=2          | controller-0 | 1 | while tidemark-controller-0 is
            """)
    void anUpgradeStopsNoReadyPodBeforeAnUnreadyOne(String variant, String change, String unready, int code,
            String reason) throws Exception {
        RenderedChart.of(variant).mount(directory);
        // Stands in for the probe of a pod, whose host is the last argument.
        Files.setPosixFilePermissions(Files.writeString(directory.resolve("timeout"), """
                #!/bin/sh
                case $5 in *%s.*) echo HTTP/1.1 503 ;; *) echo HTTP/1.1 200 OK ;; esac
                """.formatted(unready)), PosixFilePermissions.fromString("rwx------"));

        ProgramExit exit = hook("rollout", RenderedChart.of(variant, "--set=" + change), FAILS);

        assertThat(exit.output()).contains(reason);
        assertThat(exit.code()).isEqualTo(code);
    }

    private ProgramExit hook(String name, RenderedChart chart, String fake) throws Exception {
        JsonNode job = chart.get("Job", "tidemark-" + name);
        Map<String, String> variables = RenderedChart.variables(job);
        variables.replace("RUNNING", directory.toString());
        variables.put("PATIENCE_SECONDS", "0");
        return RenderedChart.bash(directory, fake, variables, "-c",
                job.findValue("command").path(2).asText());
    }
}
