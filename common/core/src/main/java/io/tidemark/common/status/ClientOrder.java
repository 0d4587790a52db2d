package io.tidemark.common.status;

import java.util.Comparator;

/** The order of clients, by which a broker chooses the first ones and a command merges those of all brokers. */
public final class ClientOrder {
    public static final Comparator<ConnectionStatus> TROUBLED_THEN_BUSIEST = Comparator
            .comparing((ConnectionStatus each) -> !isTroubled(each))
            .thenComparingLong(each -> -each.getBytesInPerSecond() - each.getBytesOutPerSecond())
            .thenComparingLong(ConnectionStatus::getAgeMs);
    public static final Comparator<TopicClient> LATEST = Comparator
            .comparingLong(each -> Math.min(each.hasWroteAgoMs() ? each.getWroteAgoMs() : Long.MAX_VALUE,
                    each.hasReadAgoMs() ? each.getReadAgoMs() : Long.MAX_VALUE));

    private ClientOrder() {}

    public static boolean isTroubled(ConnectionStatus connection) {
        return connection.hasRefusal() || connection.hasThrottledAgoMs()
                || !connection.getProduceError().isEmpty();
    }
}
