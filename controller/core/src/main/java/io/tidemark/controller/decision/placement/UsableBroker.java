package io.tidemark.controller.decision.placement;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A broker that may be given a replica.
 *
 * @param rack its rack; "" if it has none
 * @param ready whether it can lead: registered, unfenced, not in controlled shutdown, not leaving, and not stalled while another
 *     one could lead
 */
public record UsableBroker(int id, String rack, boolean ready) {
    /** Returns the registered brokers that are not cordoned. */
    public static List<UsableBroker> of(ClusterImage image, DecisionContext context, Set<Integer> cordoned) {
        List<UsableBroker> candidates = new ArrayList<>(image.brokers().byId().size());
        for (BrokerImage broker : image.brokers().all())
            candidates.add(new UsableBroker(broker.id(), broker.rack().orElse(""),
                    context.mayLead(image, broker.id())));
        candidates.removeIf(each -> cordoned.contains(each.id()));
        if (candidates.stream()
                .anyMatch(each -> each.ready && !context.reports().stalled().contains(each.id)))
            candidates.replaceAll(each -> context.reports().stalled().contains(each.id)
                    ? new UsableBroker(each.id, each.rack, false) : each);
        return candidates;
    }
}
