package io.tidemark.broker.console.schedules;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.console.records.FieldText;
import io.tidemark.broker.console.records.RecordTexts;
import io.tidemark.broker.console.records.RecordTexts.RecordText;
import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.PageRight;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.schedules.CancelOutcome;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.admin.schedules.ScheduleContents;
import io.tidemark.common.admin.schedules.ScheduleLine;
import io.tidemark.common.admin.schedules.ScheduleOverview;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.status.ScanRequest;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Lists and cancels the schedules of a topic. An address has an id in base64, since it may be any bytes. */
public final class SchedulePages {
    /**
     * The earliest pending schedules of a topic.
     *
     * @param contents the keys and values that the user may read
     * @param isSearch whether the overview has only the schedule with one id, and the counts of its partition
     */
    public record ScheduleTab(ScheduleOverview overview, Map<ScheduleLine, RecordText> contents,
            boolean isSearch,
            long nowMs, Href here) implements View {}

    public record CancelScheduleForm(String topic, ScheduleLine schedule) implements View {}

    private SchedulePages() {}

    public static void addTo(Routes routes) {
        routes.page("topic-schedules", SchedulePages::list);
        routes.page("topic-schedule-cancel", SchedulePages::preview);
        routes.action("topic-schedule-cancel", SchedulePages::cancel);
    }

    private static PageResult list(Visit visit) throws CommandException {
        ScheduleClient client = client(visit);
        String sought = visit.text("q");
        ScheduleOverview overview = sought.isEmpty() ? client.earliest(Paged.ROWS)
                : client.withId(client.idOf(sought));
        return new FullPage(MenuItem.TOPICS, overview.topic(),
                new ScheduleTab(overview, contents(visit, overview), !sought.isEmpty(),
                        visit.clock().wallMs(),
                        visit.here()));
    }

    /** The schemas are those of each schedule's target. */
    private static Map<ScheduleLine, RecordText> contents(Visit visit, ScheduleOverview overview)
            throws CommandException {
        if (visit.lacks(PageRight.TOPIC_READ))
            return Map.of();
        ScanRequest query = ScanRequest.newBuilder().setTopic(overview.topic())
                .setPreviewBytes(FieldText.LISTED_BYTES).setKeepsDecodable(true).build();
        RegistryClient registry = visit.registryForParsing();
        Map<String, RecordTexts> byTarget = new HashMap<>();
        Map<ScheduleLine, RecordText> texts = new HashMap<>();
        ScheduleContents.read(visit.cluster(), query, overview.earliest())
                .forEach((schedule, record) -> texts.put(schedule,
                        byTarget.computeIfAbsent(schedule.target(),
                                target -> new RecordTexts(visit, registry, target))
                                .forList(record)));
        return Collections.unmodifiableMap(texts);
    }

    private static PageResult preview(Visit visit) throws CommandException {
        return new FullPage(MenuItem.TOPICS, "Cancel schedule",
                new CancelScheduleForm(visit.require("name"), pending(client(visit), visit)));
    }

    private static PageResult cancel(Visit visit) throws CommandException {
        ScheduleClient client = client(visit);
        String topic = visit.require("name");
        ScheduleLine schedule = pending(client, visit);
        if (visit.flag("offset") && !visit.text("offset").equals(Long.toString(schedule.offset())))
            throw new CommandException(
                    "Nothing was cancelled: the schedule has been replaced since this page was loaded");
        String id = Formats.name(schedule.idText());
        CancelOutcome outcome;
        AuditDraft event = AuditDraft.change(AuditResource.topic(topic),
                "cancels the schedule " + id + " of " + topic);
        try {
            outcome = client.cancel(id(visit));
        } catch (CommandException e) {
            visit.audit(event.withOutcome(Result.UNKNOWN, "The cancellation was not acknowledged."));
            throw e;
        }
        if (outcome != CancelOutcome.NOT_PENDING)
            visit.audit(outcome == CancelOutcome.CANCELLED ? event
                    : event.withOutcome(Result.UNKNOWN, outcome.sentence(id)));
        if (outcome != CancelOutcome.CANCELLED)
            throw new CommandException(outcome.sentence(id));
        return new SeeOther(Href.to("topic-schedules").with("name", topic), outcome.sentence(id));
    }

    private static ScheduleClient client(Visit visit) throws CommandException {
        return ScheduleClient.open(visit.cluster(), visit.require("name"), visit.clock());
    }

    private static ScheduleLine pending(ScheduleClient client, Visit visit) throws CommandException {
        return client.find(id(visit)).orElseThrow(() -> new CommandException(
                "This schedule is no longer pending: it was delivered or cancelled"));
    }

    private static byte[] id(Visit visit) throws CommandException {
        try {
            return Base64.getDecoder().decode(visit.require("id"));
        } catch (IllegalArgumentException e) {
            throw new CommandException("The parameter 'id' is not in base64", e);
        }
    }
}
