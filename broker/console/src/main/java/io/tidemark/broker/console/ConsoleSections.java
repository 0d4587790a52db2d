package io.tidemark.broker.console;

import io.tidemark.broker.console.access.AclPages;
import io.tidemark.broker.console.access.QuotaPages;
import io.tidemark.broker.console.access.UserPages;
import io.tidemark.broker.console.audit.AuditPages;
import io.tidemark.broker.console.backups.BackupPages;
import io.tidemark.broker.console.clients.ClientPages;
import io.tidemark.broker.console.cluster.OverviewPages;
import io.tidemark.broker.console.groups.GroupPages;
import io.tidemark.broker.console.mirrors.MirrorPages;
import io.tidemark.broker.console.moves.ReassignmentPages;
import io.tidemark.broker.console.records.ProducePages;
import io.tidemark.broker.console.records.RecordListPages;
import io.tidemark.broker.console.records.RecordPages;
import io.tidemark.broker.console.schedules.SchedulePages;
import io.tidemark.broker.console.schemas.SchemaPages;
import io.tidemark.broker.console.topics.TopicPages;
import io.tidemark.broker.console.web.Routes;

/** The list of the console's sections. */
public final class ConsoleSections {
    private ConsoleSections() {}

    public static Routes routes() {
        Routes routes = new Routes();
        OverviewPages.addTo(routes);
        ClientPages.addTo(routes);
        TopicPages.addTo(routes);
        RecordListPages.addTo(routes);
        RecordPages.addTo(routes);
        ProducePages.addTo(routes);
        SchedulePages.addTo(routes);
        GroupPages.addTo(routes);
        SchemaPages.addTo(routes);
        MirrorPages.addTo(routes);
        BackupPages.addTo(routes);
        ReassignmentPages.addTo(routes);
        UserPages.addTo(routes);
        AclPages.addTo(routes);
        QuotaPages.addTo(routes);
        AuditPages.addTo(routes);
        return routes;
    }
}
