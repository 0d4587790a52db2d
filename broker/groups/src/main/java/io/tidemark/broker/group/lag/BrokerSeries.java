package io.tidemark.broker.group.lag;

import io.netty.util.NetUtil;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.BrokersImage;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import java.util.List;

/**
 * The exporter's series of brokers. They are on the page of one broker, the live one with the lowest id, so that sums
 * and counts over all pages are right.
 */
final class BrokerSeries {
    private BrokerSeries() {}

    /** Adds the live brokers, if the broker with this id reports them. */
    static void add(int brokerId, BrokersImage brokers, MetricPage page) {
        List<BrokerImage> live = brokers.all().stream().filter(each -> !each.isFenced()).toList();
        if (live.isEmpty() || live.getFirst().id() != brokerId)
            return;
        page.gauge("kafka_brokers", "Number of live brokers in the cluster.").add(live.size());
        MetricFamily info = page.gauge("kafka_broker_info",
                "A live broker and its inter-broker address; always 1.",
                "address", "id");
        for (BrokerImage broker : live)
            info.add(1, address(broker), Integer.toString(broker.id()));
    }

    private static String address(BrokerImage broker) {
        return broker.listeners().stream().findFirst()
                .map(each -> NetUtil.toSocketAddressString(each.getHost(), each.getPort())).orElse("");
    }
}
