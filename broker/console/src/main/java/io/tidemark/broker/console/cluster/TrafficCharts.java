package io.tidemark.broker.console.cluster;

import io.tidemark.broker.console.web.TimeChart;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerAnswers;
import io.tidemark.common.status.HistoryPart;
import io.tidemark.common.status.NodeStatusRequest;
import java.util.List;

/** The last hour of the brokers that answer. */
public record TrafficCharts(TimeChart throughput, TimeChart latency, List<String> missing) implements View {
    static TrafficCharts read(Visit visit) throws CommandException {
        BrokerAnswers<HistoryPart> answers = BrokerAnswers.ask(visit.cluster(),
                NodeStatusRequest.newBuilder().setIncludeTraffic(true), HistoryPart.class,
                HistoryPart::hasTraffic);
        TrafficCharts charts = new TrafficCharts(new TimeChart("Throughput", "B/s"),
                new TimeChart("Produce latency, p99", "ms"), answers.missing());
        answers.byBroker().forEach((broker, status) -> status.getTraffic().getSamplesList().forEach(each -> {
            charts.throughput.add("In", each.getAtMs(), (double) each.getBytesInPerSecond());
            charts.throughput.add("Out", each.getAtMs(), (double) each.getBytesOutPerSecond());
            charts.latency.add("Broker " + broker, each.getAtMs(),
                    each.hasProduceP99Ms() ? each.getProduceP99Ms() : Double.NaN);
        }));
        return charts;
    }
}
