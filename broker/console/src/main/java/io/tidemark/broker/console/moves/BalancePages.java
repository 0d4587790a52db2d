package io.tidemark.broker.console.moves;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.plan.BalancePreview;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.balance.BalanceMove;
import io.tidemark.common.config.key.BalanceKeys;
import java.util.List;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Shows what a balance would move, and switches the automatic one on and off. */
public final class BalancePages {
    private static final String SWITCH = BalanceKeys.AUTO_REPLICA_REBALANCE_ENABLE.name();

    /**
     * The plan, and the settings of the automatic balance.
     *
     * @param preview null if the user may not describe all topics
     */
    public record BalanceDetails(@Nullable BalancePreview preview, Paged<BalanceMove> moves,
            HiddenTopics hidden,
            boolean isAutomatic, String intervalSeconds, String drainedBrokers) implements View {}

    private BalancePages() {}

    static void addTo(Routes routes) {
        routes.page("balance", BalancePages::preview);
        routes.action("balance-start", visit -> setAutomatic(visit, true));
        routes.action("balance-stop", visit -> setAutomatic(visit, false));
    }

    private static PageResult preview(Visit visit) throws CommandException {
        ResourceSettings settings = ResourceSettings.read(visit.cluster(), ConfigResource.Type.BROKER,
                visit.node().idString());
        ObservedLayout observed = ObservedLayout.read(visit.cluster());
        HiddenTopics hidden = observed.hiddenTopics();
        BalancePreview preview = hidden.isEmpty()
                ? BalancePreview.measure(visit.cluster(), visit.clock(), observed) : null;
        List<BalanceMove> moves = preview == null ? List.of() : preview.plan().moves();
        return new FullPage(MenuItem.REASSIGNMENTS, "Balance",
                new BalanceDetails(preview, Paged.of(visit, moves), hidden, settings.isTrue(SWITCH),
                        settings.text(BalanceKeys.REPLICA_IMBALANCE_CHECK_INTERVAL_SECONDS.name()),
                        settings.text(BalanceKeys.REPLICA_REBALANCE_DRAINED_BROKERS.name())));
    }

    private static PageResult setAutomatic(Visit visit, boolean isOn) throws CommandException {
        visit.cluster().alterConfig(visit.node(), new ConfigResource(ConfigResource.Type.BROKER, ""),
                new AlterConfigOp(new ConfigEntry(SWITCH, Boolean.toString(isOn)), AlterConfigOp.OpType.SET));
        return new SeeOther(Href.to("reassignments"), "The automatic balance is " + (isOn ? "on" : "off"));
    }
}
