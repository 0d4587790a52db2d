package io.tidemark.controller.node;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionTotals;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ShardSlices;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.rpc.RpcCounters;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The metrics of a controller: what its newest committed image says of the cluster, and its connections.
 *
 * @param shard owns the controller
 */
record ControllerMetrics(Shard shard, QuorumController controller, LongSupplier uncleanElections,
        RpcCounters connections) implements MetricSource {
    private record State(ClusterImage image, boolean isActive) {
        static State of(QuorumController controller) {
            return new State(controller.committed(), controller.isActive());
        }
    }

    @Override
    public void addTo(MetricPage page) throws InterruptedException {
        State state = ShardSlices.<QuorumController, State>read(shard, () -> List.of(controller),
                (each, rows) -> rows.add(State.of(each))).getFirst();
        ClusterImage image = state.image;
        PartitionTotals partitions = image.topics().counts();
        int fenced = (int) image.brokers().all().stream().filter(BrokerImage::isFenced).count();
        gauge(page, "activecontrollercount", "1 on the active controller, 0 on others.",
                state.isActive ? 1 : 0);
        gauge(page, "activebrokercount", "Brokers that serve clients.",
                image.brokers().all().size() - fenced);
        gauge(page, "fencedbrokercount", "Brokers that are registered, but fenced or stopped.", fenced);
        gauge(page, "globaltopiccount", "Topics of the cluster.", image.topics().size());
        gauge(page, "globalpartitioncount", "Partitions of the cluster.", image.topics().partitionCount());
        gauge(page, "offlinepartitionscount", "Partitions without a leader.", partitions.leaderless());
        gauge(page, "preferredreplicaimbalancecount",
                "Partitions that are not led by the first of their replicas.",
                partitions.withOtherLeader());
        page.counter("kafka_controller_controllerstats_uncleanleaderelections_total",
                "Leaders that this controller elected although they may lack acknowledged records.")
                .add(uncleanElections.getAsLong());
        addConnections(page);
    }

    private static void gauge(MetricPage page, String name, String help, int value) {
        page.gauge("kafka_controller_kafkacontroller_" + name, help).add(value);
    }

    private void addConnections(MetricPage page) {
        counter(page, "incoming_byte", "Bytes from other nodes.", connections.bytesReceived());
        counter(page, "outgoing_byte", "Bytes to other nodes.", connections.bytesSent());
        counter(page, "request", "Requests to other controllers.", connections.requests());
        counter(page, "response", "Their responses.", connections.responses());
    }

    private static void counter(MetricPage page, String name, String help, long value) {
        page.counter("kafka_server_raftchannelmetrics_" + name + "_total", help).add(value);
    }
}
