package io.tidemark.controller.balance;

import io.tidemark.common.metadata.image.BrokerImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The brokers that are not running, and since when that is known. A plan that is made while a broker restarts would move
 * what has to move back afterwards.
 */
final class AbsentBrokers {
    /** For how many intervals between two looks the balance waits for a broker to come back. */
    static final int PATIENCE_INTERVALS = 2;

    private Map<Integer, Long> sinceNanos = Map.of();

    /** Returns the brokers that are expected back. */
    List<Integer> expected(Observation now) {
        Map<Integer, Long> absent = new HashMap<>();
        for (BrokerImage each : now.image().brokers().all()) {
            if (!each.canLead() && !now.settings().drained().contains(each.id()))
                absent.put(each.id(), sinceNanos.getOrDefault(each.id(), now.nowNanos()));
        }
        sinceNanos = absent;
        long patienceNanos = PATIENCE_INTERVALS * now.settings().intervalNanos();
        return absent.entrySet().stream().filter(each -> now.nowNanos() - each.getValue() < patienceNanos)
                .map(Map.Entry::getKey).sorted().toList();
    }
}
