package io.tidemark.common.audit;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What has happened: the data of an {@link AuditEvent}. It never contains a secret.
 *
 * @param action the request, such as {@code CreateAcls}
 * @param reason why the outcome is no success; otherwise empty
 * @param oldValues the properties that a change has replaced or removed
 * @param newValues the properties that a change has set
 * @param details what else the request has named
 * @param count how often it has happened; for a loss, the number of lost events, or 0 if that is unknown
 */
public record AuditEntry(Kind kind, AuditActor actor, String action, AuditResource resource, Result outcome,
        String reason, Map<String, String> oldValues, Map<String, String> newValues,
        Map<String, String> details, long count) {
    /** Stands for the value of a secret. */
    public static final String HIDDEN = "[hidden]";
    /** The key of the detail that names the topic of an event about another resource, such as a group. */
    public static final String TOPIC = "topic";

    public enum Kind {
        CHANGE, LOGIN, REFUSAL, READ, WRITE, LOSS
    }

    public enum Result {
        SUCCESS,
        FAILURE,
        /** The user lacks a right. */
        DENIED,
        /** The change may have been made. */
        UNKNOWN
    }

    public AuditEntry {
        oldValues = sorted(oldValues);
        newValues = sorted(newValues);
        details = sorted(details);
    }

    private static Map<String, String> sorted(Map<String, String> values) {
        return values.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Returns a single success without values. */
    public static AuditEntry of(Kind kind, AuditActor actor, String action, AuditResource resource) {
        return new AuditEntry(kind, actor, action, resource, Result.SUCCESS, "", Map.of(), Map.of(), Map.of(),
                1);
    }

    /** Returns the report of events that are missing, or with {@link Result#UNKNOWN} may be. */
    public static AuditEntry loss(AuditResource origin, long count, Result outcome, String why) {
        return of(Kind.LOSS, AuditActor.CLUSTER, "Audit", origin).withOutcome(outcome, why).withCount(count);
    }

    public AuditEntry withOutcome(Result result, String why) {
        return new AuditEntry(kind, actor, action, resource, result, why, oldValues, newValues, details,
                count);
    }

    public AuditEntry withValues(Map<String, String> before, Map<String, String> after) {
        return new AuditEntry(kind, actor, action, resource, outcome, reason, before, after, details, count);
    }

    public AuditEntry withDetails(Map<String, String> all) {
        return new AuditEntry(kind, actor, action, resource, outcome, reason, oldValues, newValues, all,
                count);
    }

    public AuditEntry withCount(long times) {
        return new AuditEntry(kind, actor, action, resource, outcome, reason, oldValues, newValues, details,
                times);
    }
}
