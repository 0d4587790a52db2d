package io.tidemark.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.broker.net.ClientSoftware;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.Metric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays clients of a broker that wants all metrics of producers each minute. */
class ClientTelemetryTest {
    private static final int MINUTE_MS = 60_000;
    private static final int MAX_BYTES = 100_000;
    private static final Uuid NEW = Uuid.ZERO_UUID;
    private static final String SENT = "org.apache.kafka.producer.record.send.total";

    private final SimulatedClock clock = new SimulatedClock();
    private ClusterImage image = ClusterImage.EMPTY;
    private final ClientTelemetry telemetry = new ClientTelemetry(Runnable::run, () -> image, MAX_BYTES,
            clock,
            new SeededRandomness(1));

    ClientTelemetryTest() {
        subscribe("producers",
                Map.of("metrics", "org.apache.kafka.producer.", "interval.ms", "60000", "match",
                        "client_id=app-.*,client_software_name=apache-kafka-java"));
    }

    private void subscribe(String name, Map<String, String> config) {
        image = image.replay(Events.config(ConfigResourceType.CLIENT_METRICS, name, config));
    }

    private static ClientDescription client(Uuid id, String clientId) {
        return new ClientDescription(id, clientId, new ClientSoftware("apache-kafka-java", "4.4.0"),
                "10.0.0.7",
                50_123);
    }

    private GetTelemetrySubscriptionsResponseData ask(Uuid id, String clientId) {
        List<GetTelemetrySubscriptionsResponseData> responses = new ArrayList<>();
        telemetry.subscriptionsOf(client(id, clientId), responses::add);
        assertThat(responses).hasSize(1);
        return responses.getFirst();
    }

    private Errors push(GetTelemetrySubscriptionsResponseData agreed, CompressionType compression,
            ByteBuffer bytes,
            boolean isLast) {
        List<Errors> responses = new ArrayList<>();
        telemetry.push(client(agreed.clientInstanceId(), "app-1"), new PushTelemetryRequestData()
                .setClientInstanceId(agreed.clientInstanceId()).setSubscriptionId(agreed.subscriptionId())
                .setTerminating(isLast).setCompressionType(compression.id).setMetrics(bytes), responses::add);
        assertThat(responses).hasSize(1);
        return responses.getFirst();
    }

    private Errors push(GetTelemetrySubscriptionsResponseData agreed, Metric... metrics) {
        return push(agreed, CompressionType.NONE, OtlpPayloads.packed(CompressionType.NONE, metrics), false);
    }

    private List<String> page(String prefix) throws Exception {
        MetricPage page = new MetricPage();
        telemetry.addTo(page);
        return lines(page).stream().filter(line -> line.startsWith(prefix)).toList();
    }

    private static List<String> lines(MetricPage page) {
        return page.toString().lines().toList();
    }

    @Test
    void aSubscriptionWithHugeRepetitionsIsNotExpanded() {
        subscribe("huge", Map.of("metrics", "*", "match", "client_id=b|((a{1000}){1000}){1000}"));
        assertThat(ask(NEW, "b").requestedMetrics()).containsExactly("*");
    }

    @Test
    void aSubscriptionThatOverflowsTheStackSelectsNobody() {
        subscribe("recursive", Map.of("metrics", "*", "match", "client_id=x" + "(a?){1000}".repeat(49)));
        assertThat(ask(NEW, "xy").requestedMetrics()).isEmpty();
    }

    @Test
    void aClientIdThatOverflowsTheStackAfterALookAheadIsNotSelected() {
        subscribe("deep",
                Map.of("metrics", "*", "match", "client_id=(?!test)(" + "(b?)".repeat(300) + "a)+"));
        assertThat(ask(NEW, "a").requestedMetrics()).containsExactly("*");
        assertThat(ask(NEW, "a".repeat(200)).requestedMetrics()).isEmpty();
    }

    @Test
    void aClientIdThatNeedsTooMuchBacktrackingIsNotSelected() {
        subscribe("parts", Map.of("metrics", "*", "match", "client_id=(?!test).*-.*-.*-prod|-+"));
        assertThat(ask(NEW, "---").requestedMetrics()).containsExactly("*");
        assertThat(ask(NEW, "-".repeat(200)).requestedMetrics()).isEmpty();
    }

    @Test
    void aClientIsToldWhatToPush() {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");

        assertThat(agreed.errorCode()).isZero();
        assertThat(agreed.clientInstanceId()).isNotEqualTo(NEW);
        assertThat(agreed.requestedMetrics()).containsExactly("org.apache.kafka.producer.");
        assertThat(agreed.pushIntervalMs()).isEqualTo(MINUTE_MS);
        assertThat(agreed.telemetryMaxBytes()).isEqualTo(MAX_BYTES);
        assertThat(agreed.deltaTemporality()).isTrue();
        assertThat(agreed.acceptedCompressionTypes()).containsExactly((byte) 4, (byte) 3, (byte) 1, (byte) 2);
    }

    @Test
    void aClientThatNoSubscriptionSelectsPushesNothing() {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "other");
        assertThat(agreed.requestedMetrics()).isEmpty();
        assertThat(agreed.pushIntervalMs()).isEqualTo(MetricsSubscriptions.MAX_INTERVAL_MS);
    }

    @Test
    void severalSubscriptionsAreCombined() {
        subscribe("more", Map.of("metrics", "org.apache.kafka.consumer.", "interval.ms", "30000"));
        GetTelemetrySubscriptionsResponseData both = ask(NEW, "app-1");
        assertThat(both.requestedMetrics()).containsExactly("org.apache.kafka.consumer.",
                "org.apache.kafka.producer.");
        assertThat(both.pushIntervalMs()).isEqualTo(30_000);

        subscribe("all", Map.of("metrics", "*", "match", "client_source_port=50(?!000).*"));
        assertThat(ask(NEW, "app-1").requestedMetrics()).containsExactly("*");
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void pushedValuesAreOnThePage(CompressionType compression) throws Exception {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        for (int i = 0; i < 3; i++) {
            assertThat(push(
                    agreed, compression, OtlpPayloads.packed(compression, OtlpPayloads.sum(SENT, 10, true),
                            OtlpPayloads.sum("bytes.total", 100 + i, false),
                            OtlpPayloads.gauge("org.apache.kafka.producer.request.latency.avg", 1.5 + i,
                                    Map.of("node_id", "2")),
                            OtlpPayloads.gauge("org.apache.kafka.producer.request.latency.avg", 7, Map.of())),
                    false))
                    .isEqualTo(Errors.NONE);
            clock.advanceMs(MINUTE_MS);
        }

        String client = "client_id=\"app-1\",client_instance_id=\"" + agreed.clientInstanceId() + "\"";
        assertThat(page("kafka_client_")).containsExactlyInAnyOrder(
                "kafka_client_producer_record_send_total{" + client + "} 30",
                "kafka_client_bytes_total{" + client + "} 102",
                "kafka_client_producer_request_latency_avg{" + client + ",node_id=\"2\"} 3.5",
                "kafka_client_producer_request_latency_avg{" + client + ",node_id=\"\"} 7");
        assertThat(page("tidemark_client_info")).containsExactly("tidemark_client_info{" + client
                + ",software=\"apache-kafka-java\",version=\"4.4.0\",address=\"10.0.0.7\"} 1");
        assertThat(page("# TYPE kafka_client_producer_record_send_total")).singleElement().asString()
                .endsWith("counter");
    }

    @Test
    void requestsThatComeTooEarlyAreThrottled() {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        assertThat(ask(agreed.clientInstanceId(), "app-1").errorCode())
                .isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED.code());
        clock.advanceMs(1);
        assertThat(push(agreed)).isEqualTo(Errors.NONE);
        clock.advanceMs(MINUTE_MS - 1);
        assertThat(push(agreed)).isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED);
        clock.advanceMs(1);
        assertThat(push(agreed)).isEqualTo(Errors.NONE);
        assertThat(ask(agreed.clientInstanceId(), "app-1").errorCode())
                .isEqualTo(Errors.THROTTLING_QUOTA_EXCEEDED.code());
    }

    @Test
    void aLastPushMayComeEarlyAndIsTheLast() {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        clock.advanceMs(1);
        assertThat(push(agreed)).isEqualTo(Errors.NONE);
        assertThat(push(agreed, CompressionType.NONE, ByteBuffer.allocate(0), true)).isEqualTo(Errors.NONE);
        assertThat(push(agreed)).isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void aChangedSubscriptionIsAskedForAtOnce() {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        clock.advanceMs(1);
        assertThat(push(agreed)).isEqualTo(Errors.NONE);
        subscribe("producers", Map.of("interval.ms", "10000"));
        clock.advanceMs(MINUTE_MS);
        assertThat(push(agreed)).isEqualTo(Errors.UNKNOWN_SUBSCRIPTION_ID);

        GetTelemetrySubscriptionsResponseData newest = ask(agreed.clientInstanceId(), "app-1");
        assertThat(newest.pushIntervalMs()).isEqualTo(10_000);
        assertThat(newest.clientInstanceId()).isEqualTo(agreed.clientInstanceId());
        clock.advanceMs(1);
        assertThat(push(newest)).isEqualTo(Errors.NONE);
    }

    @Test
    void whatCannotBeReadIsRefused() {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        assertThat(push(agreed, CompressionType.NONE, ByteBuffer.allocate(MAX_BYTES + 1), true))
                .isEqualTo(Errors.TELEMETRY_TOO_LARGE);
        for (CompressionType compression : CompressionType.values()) {
            GetTelemetrySubscriptionsResponseData other = ask(NEW, "app-1");
            assertThat(
                    push(other, compression, ByteBuffer.wrap(new byte[] {10, 9, 8, 7, 6, 5, 4, 3}), true))
                    .as("%s", compression).isEqualTo(Errors.INVALID_RECORD);
        }
        ByteBuffer bomb = OtlpPayloads.packed(CompressionType.ZSTD,
                OtlpPayloads.gauge("x".repeat(10 * MAX_BYTES), 1, Map.of()));
        assertThat(bomb.remaining()).isLessThan(1_000);
        assertThat(push(ask(NEW, "app-1"), CompressionType.ZSTD, bomb, false))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(push(new GetTelemetrySubscriptionsResponseData().setClientInstanceId(Uuid.ONE_UUID)))
                .isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void aSnappyBlockThatClaimsTooMuchIsRefusedBeforeThatIsAllocated() {
        ByteBuffer claim = ByteBuffer.wrap(new byte[] {-128, -128, -128, -128, 1, 0, 0, 0}); // 256 MiB
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(push(ask(NEW, "app-1"), CompressionType.SNAPPY, claim, false))
                .isEqualTo(Errors.INVALID_RECORD);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(64 << 20);
    }

    @Test
    void namesAndLabelsOfClientsCannotBreakThePage() throws Exception {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        push(agreed,
                OtlpPayloads.gauge("a b\n{c}\"é", 1,
                        Map.of("client_id", "x", "__name__", "up", "9", "a\"\n}")),
                OtlpPayloads.gauge("a b\n{c}\"é", 2,
                        Map.of("client_id", "x", "__name__", "up", "9", "a\"\n}")));

        assertThat(page("kafka_client_")).containsExactly("kafka_client_a_b__c___{client_id=\"app-1\","
                + "client_instance_id=\"" + agreed.clientInstanceId()
                + "\",label_9=\"a\\\"\\n}\",label___name__=\"up\",label_client_id=\"x\"} 2");
    }

    @Test
    void aClientHasABoundedNumberOfSeries() throws Exception {
        Metric[] many = new Metric[ClientSeries.MAX_SERIES + 10];
        for (int i = 0; i < many.length; i++)
            many[i] = OtlpPayloads.gauge("m" + i, i, Map.of());
        assertThat(push(ask(NEW, "app-1"), many)).isEqualTo(Errors.NONE);

        assertThat(page("kafka_client_m")).hasSize(ClientSeries.MAX_SERIES);
        assertThat(page("tidemark_client_metrics_dropped_total")).containsExactly(
                "tidemark_client_metrics_dropped_total 10");
    }

    @Test
    void aClientKeepsItsSubscriptionUntilItsNextRequest() throws Exception {
        push(ask(NEW, "app-1"), OtlpPayloads.sum(SENT, 10, true));
        subscribe("producers", Map.of("interval.ms", "1000"));
        clock.advanceMs(2L * MINUTE_MS);
        assertThat(page("kafka_client_")).hasSize(1);
    }

    @Test
    void theMetricsOfASilentClientDisappear() throws Exception {
        GetTelemetrySubscriptionsResponseData agreed = ask(NEW, "app-1");
        push(agreed, OtlpPayloads.sum(SENT, 10, true));
        clock.advanceMs(3L * MINUTE_MS - 1);
        assertThat(page("kafka_client_")).hasSize(1);
        clock.advanceMs(10_000);
        assertThat(page("kafka_client_")).isEmpty();
        assertThat(page("tidemark_client_info")).isEmpty();
    }
}
