package io.tidemark.broker.api;

import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditLimits;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.text.Printable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * An event as a rule or a route describes it. The audit log adds who has caused it, and by which request.
 *
 * @param isInMetadata whether the controller commits an event with the change, so that the trail needs this one only if
 *     it is no success
 */
public record AuditDraft(AuditEntry entry, boolean isInMetadata) {
    /** The key of the detail that is also the event's line in the node's log. */
    public static final String SUMMARY = "summary";
    private static final AuditActor NOBODY = new AuditActor("", "");

    /** Returns a success, whose summary says what the request asks for, without secrets. */
    public static AuditDraft of(Kind kind, AuditResource resource, String summary) {
        return new AuditDraft(AuditEntry.of(kind, NOBODY, "", resource).withDetails(Map.of(SUMMARY, summary)),
                false);
    }

    public static AuditDraft change(AuditResource resource, String summary) {
        return of(Kind.CHANGE, resource, summary);
    }

    /** Returns a change of a group's state in one topic. */
    public static AuditDraft ofGroup(String group, String topic, String summary) {
        // A small request with many topics must not repeat a long id in full.
        return change(AuditResource.group(group),
                "group " + Printable.of(group, AuditLimits.NARROW.maxChars()) + ", " + summary)
                .inTopic(topic);
    }

    public AuditDraft inMetadata() {
        return new AuditDraft(entry, true);
    }

    /** Names the topic of an event about another resource. */
    public AuditDraft inTopic(String topic) {
        Map<String, String> details = new HashMap<>(entry.details());
        details.put(AuditEntry.TOPIC, topic);
        return new AuditDraft(entry.withDetails(details), isInMetadata);
    }

    public AuditDraft withValues(Map<String, String> before, Map<String, String> after) {
        return new AuditDraft(entry.withValues(before, after), isInMetadata);
    }

    /** Sets the new values of partitions, under keys such as {@code partition.0.offset}. */
    public <T> AuditDraft setting(String property, Collection<T> partitions, ToIntFunction<T> number,
            Function<T, ?> value) {
        return withValues(entry.oldValues(), partitions.stream().collect(Collectors.toMap(
                each -> key(number.applyAsInt(each), property), each -> String.valueOf(value.apply(each)),
                (_, later) -> later)));
    }

    /** Returns the key of a partition's property among the old and new values. */
    public static String key(int partition, String property) {
        return "partition." + partition + "." + property;
    }

    public AuditDraft withOutcome(Result outcome, String reason) {
        return new AuditDraft(entry.withOutcome(outcome, reason), isInMetadata);
    }

    /** Sets the outcome by the errors of the change's parts. If only some have failed, it has partly taken effect. */
    public AuditDraft withErrors(List<ApiError> parts) {
        List<ApiError> failed = parts.stream().filter(ApiError::isFailure).toList();
        if (failed.isEmpty())
            return this;
        boolean isCertain = failed.size() == parts.size()
                && failed.stream().noneMatch(each -> mayHaveTakenEffect(each.error()));
        ApiError first = failed.getFirst();
        return withOutcome(isCertain ? Result.FAILURE : Result.UNKNOWN,
                (failed.size() < parts.size() ? failed.size() + " of " + parts.size() + " parts: " : "")
                        + first.error() + (first.message() == null ? "" : ": " + first.message()));
    }

    /** These errors can also come after a change was made, as when its coordinator is replaced. */
    private static boolean mayHaveTakenEffect(Errors error) {
        return switch (error) {
            case REQUEST_TIMED_OUT, UNKNOWN_SERVER_ERROR, NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE,
                    NOT_LEADER_OR_FOLLOWER, NOT_ENOUGH_REPLICAS_AFTER_APPEND, KAFKA_STORAGE_ERROR ->
                true;
            default -> false;
        };
    }

    public AuditEntry by(AuditActor actor, String action) {
        return new AuditEntry(entry.kind(), actor, action, entry.resource(), entry.outcome(), entry.reason(),
                entry.oldValues(), entry.newValues(), entry.details(), entry.count());
    }
}
