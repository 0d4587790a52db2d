package io.tidemark.broker.console.access;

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
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** Lists, sets and removes quotas. For each type of entity a parameter has the name, or {@code each-TYPE} is set. */
public final class QuotaPages {
    private static final List<String> TYPES = List.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID,
            ClientQuotaEntity.IP);

    public record QuotaRow(ClientQuotaEntity entity, String key, double value) {
        public Href removal() {
            Href href = Href.to("quota-remove").with("key", key);
            for (var part : entity.entries().entrySet())
                href = part.getValue() == null ? href.with("each-" + part.getKey(), "on")
                        : href.with(part.getKey(), part.getValue());
            return href;
        }
    }

    public record QuotaList(Paged<QuotaRow> quotas) implements View {}

    public record SetQuotaForm() implements View {}

    public record RemoveQuotaForm(String entity, String key, Href action) implements View {}

    private QuotaPages() {}

    public static void addTo(Routes routes) {
        routes.page("quotas", QuotaPages::list);
        routes.page("quota-set", _ -> new FullPage(MenuItem.QUOTAS, "Set quota", new SetQuotaForm()));
        routes.action("quota-set", QuotaPages::set);
        routes.page("quota-remove",
                visit -> new FullPage(MenuItem.QUOTAS, "Remove quota", new RemoveQuotaForm(
                        QuotaEntities.describe(entity(visit)), visit.require("key"), visit.here())));
        routes.action("quota-remove", visit -> {
            visit.requireConfirmation(QuotaEntities.describe(entity(visit)));
            return change(visit, entity(visit), null);
        });
    }

    private static PageResult list(Visit visit) throws CommandException {
        List<QuotaRow> rows = new ArrayList<>();
        QuotaEntities.all(visit.cluster()).forEach((entity, values) -> values
                .forEach((key, value) -> rows.add(new QuotaRow(entity, key, value))));
        return new FullPage(MenuItem.QUOTAS, "Quotas", new QuotaList(
                Paged.byName(visit, rows, each -> QuotaEntities.describe(each.entity()) + " " + each.key())));
    }

    private static PageResult set(Visit visit) throws CommandException {
        ClientQuotaEntity entity = QuotaEntities.checked(entity(visit));
        return change(visit, entity, QuotaValue.parse(visit.require("key"), visit.require("value").strip()))
                .warning(QuotaEntities.warnings(visit.cluster(), entity));
    }

    private static SeeOther change(Visit visit, ClientQuotaEntity entity, @Nullable Double value)
            throws CommandException {
        String key = visit.require("key");
        QuotaEntities.alter(visit.cluster(), entity, List.of(new ClientQuotaAlteration.Op(key, value)),
                false);
        return new SeeOther(Href.to("quotas"), (value == null ? "Removed " : "Set ") + key);
    }

    private static ClientQuotaEntity entity(Visit visit) throws CommandException {
        Map<String, @Nullable String> parts = new HashMap<>();
        for (String type : TYPES) {
            if (!visit.text(type).isEmpty())
                parts.put(type, visit.text(type));
            if (visit.flag("each-" + type) && parts.put(type, null) != null)
                throw new CommandException("A quota is either for the named " + type + " or for each");
        }
        if (parts.isEmpty())
            throw new CommandException("Choose a user, a client or an address");
        return new ClientQuotaEntity(parts);
    }
}
