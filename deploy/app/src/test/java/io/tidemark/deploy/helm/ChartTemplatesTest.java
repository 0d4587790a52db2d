package io.tidemark.deploy.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.deploy.helm.RenderedChart.ProgramExit;
import io.tidemark.deploy.node.ProductVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledIf(value = "io.tidemark.deploy.helm.RenderedChart#hasHelm", disabledReason = "needs helm")
class ChartTemplatesTest {
    static List<String> variants() throws IOException {
        try (Stream<Path> files = Files.list(RenderedChart.CHART.resolve("ci"))) {
            return files.map(each -> each.getFileName().toString().replace("-values.yaml", "")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("variants")
    void aVariantPassesLintAndRendersTheSameTwice(String variant) throws Exception {
        assertThat(RenderedChart.helm("lint --strict", variant).successfulOutput())
                .contains("0 chart(s) failed");
        assertThat(RenderedChart.of(variant)).isEqualTo(RenderedChart.of(variant, "--is-upgrade"));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void moreBrokersAndOtherTopicsRestartNoPod(String variant) throws Exception {
        assertThat(pods(variant, "--set=brokers.replicas=7,topics[0].name=new,topics[0].partitions=1"))
                .isNotEmpty().isEqualTo(pods(variant));
    }

    @Test
    void aChangedSettingRestartsThePods() throws Exception {
        assertThat(pods("separate", "--set=config.num\\.partitions=2")).hasSize(2)
                .doesNotContainAnyElementsOf(pods("separate"));
    }

    private static List<JsonNode> pods(String variant, String... options) throws Exception {
        return RenderedChart.of(variant, options).all("StatefulSet").stream()
                .map(each -> each.requiredAt("/spec/template")).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            plain     | auth.enable=true                   | not allowed
            plain     | external.allowUnauthenticated=no   | boolean
            secured   | auth.users[1].acls[0].denny=true   | not allowed
            plain     | config.x=9223372036854775807       | schema
            plain     | external.enabled=true              | Set auth.enabled
            plain     | auth.allowUnauthenticated=false    | or auth.allowUnauthenticated
            plain     | auth.enabled=true                  | need tls.enabled
            plain     | tls.existingSecret=keys            | need tls.enabled
            plain     | tls.enabled=true                   | needs either
            secured   | auth.enabled=false                 | Users need auth.enabled
            secured   | config.authorizer\\.class\\.name=  | must not have authorizer.class.name
            secured   | config.ssl\\.key\\.password=sesame | into a ConfigMap
            secured   | external.enabled=true              | Set external.host
            secured   | monitoring.podMonitor=true         | networkPolicy.metricsFrom
            operators | external.host=kafka.example.com    | an address of its own
            operators | external.type=NodePort             | sourceRanges
            operators | networkPolicy.enabled=false        | need networkPolicy.enabled
            plain     | brokers.replicas=2                 | controllers.replicas exceeds
            separate  | brokers.replicas=2                 | replicationFactor exceeds
            separate  | controllers.idOffset=2             | overlap
            plain     | tieredStorage.enabled=true         | needs tieredStorage.url
            """)
    void mistypedAndUnsafeValuesAreRefused(String variant, String value, String reason) throws Exception {
        ProgramExit exit = RenderedChart.helm("template", variant, "--set=" + value);

        assertThat(exit.code()).isOne();
        assertThat(exit.output()).contains(reason).doesNotContain("sesame");
    }

    @Test
    void duringARecoveryNoProbeJobOrPolicyNeedsARunningNode() throws Exception {
        RenderedChart chart = RenderedChart.of("separate",
                "--set=quorumRecovery=true,topics[0].name=new,topics[0].partitions=1");

        assertThat(chart.all("StatefulSet")).hasSize(2).allSatisfy(each -> assertThat(each.toString())
                .contains("readinessProbe").doesNotContain("startupProbe", "livenessProbe"));
        assertThat(chart.all("Job")).containsExactly(chart.get("Job", "tidemark-guard"));
        assertThat(chart.objects()).noneMatch(each -> each.at("/metadata/name").asText().contains("rollout"));
    }

    @Test
    void aSharedIssuerSignsOnlyWhatClientsSee() throws Exception {
        RenderedChart chart = RenderedChart.of("operators");

        assertThat(chart.get("Certificate", "tidemark-nodes").at("/spec/issuerRef/name").asText())
                .isEqualTo("tidemark-ca");
        assertThat(chart.get("Certificate", "tidemark-clients").path("spec").toString()).contains("company",
                "*.tidemark-nodes.shop.svc.cluster.local", "kafka.example.com", "kafka-2.example.com");
        assertThat(chart.get("ConfigMap", "tidemark").at("/data/broker.properties").asText().lines())
                .filteredOn(line -> line.contains("truststore.location")).hasSize(2)
                .allMatch(line -> line.endsWith("/nodes/ca.crt"));
    }

    @Test
    void withLoginsOnlyPortsThatRequireThemAreOpenToEveryone() throws Exception {
        assertThat(RenderedChart.of("secured").get("NetworkPolicy", "tidemark").at("/spec/ingress"))
                .filteredOn(rule -> !rule.has("from")).map(rule -> rule.findValuesAsText("port"))
                .containsExactly(List.of("9092", "8081"));
    }

    @Test
    void theServiceKeepsABrowserAtTheNodeThatHasItsSession() throws Exception {
        assertThat(
                RenderedChart.of("secured").get("Service", "tidemark").at("/spec/sessionAffinity").asText())
                .isEqualTo("ClientIP");
    }

    @Test
    void theCheckOfUnreadyPodsSparesRollbacksAndCanBeSwitchedOff() throws Exception {
        assertThat(
                RenderedChart.of("separate").get("Job", "tidemark-rollout").findValuesAsText("helm.sh/hook"))
                .containsExactly("pre-upgrade");
        assertThat(RenderedChart.of("separate", "--set=pods.allowUnsafeRollout=true").objects())
                .noneMatch(each -> each.at("/metadata/name").asText().contains("rollout"));
    }

    @Test
    void aPolicyThatReadsStatefulSetsOutlivesThePauseOfRollouts() throws Exception {
        RenderedChart chart = RenderedChart.of("separate", "--set=pods.allowUnsafeRollout=true");
        JsonNode policy = chart.get("ValidatingAdmissionPolicy", "tidemark.shop.watch");
        JsonNode binding = chart.get("ValidatingAdmissionPolicyBinding", "tidemark.shop.watch");

        assertThat(policy.at("/spec/paramKind/kind").asText()).isEqualTo("StatefulSet");
        assertThat(binding.at("/spec/policyName")).isEqualTo(policy.at("/metadata/name"));
        for (JsonNode each : List.of(policy, binding))
            assertThat(each.findValuesAsText("helm.sh/resource-policy")).containsExactly("keep");
    }

    @Test
    void everyAlertSelectsTheLabelsOfThePodMonitor() throws Exception {
        RenderedChart chart = RenderedChart.of("operators");
        List<String> alerts = Files.readAllLines(RenderedChart.CHART.resolve("../../monitoring/alerts.yml"))
                .stream().filter(line -> line.contains("- alert:")).toList();
        JsonNode monitor = chart.get("PodMonitor", "tidemark");

        assertThat(monitor.findValuesAsText("targetLabel")).startsWith("job", "tidemark_cluster");
        assertThat(monitor.findValuesAsText("replacement")).containsExactly("tidemark", "shop/tidemark");
        assertThat(chart.get("PrometheusRule", "tidemark").findValuesAsText("expr")).hasSameSizeAs(alerts)
                .allMatch(each -> each.contains("{job=\"tidemark\", tidemark_cluster=\"shop/tidemark\""));
    }

    @Test
    void theDefaultImageIsThatOfThisVersion() throws Exception {
        assertThat(pods("plain").getFirst().findValuesAsText("image"))
                .containsExactly("tidemark:" + ProductVersion.read());
    }
}
