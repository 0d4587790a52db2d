package io.tidemark.broker.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes an update of the registry for the audit log. A schema is named by its id and version, since its text may be
 * large.
 *
 * @param before the image on which the update was first decided
 */
record RegistryAudit(RoutedCall routed, RegistryImage before) {
    /** Records the update, which has either a result or a failure. */
    void record(@Nullable JsonNode result, @Nullable Throwable failure) {
        JsonNode shown = result instanceof ObjectNode version && version.has("id")
                ? version.deepCopy().retain("version", "id") : result;
        SubjectName scope = routed.subject(routed.variable("subject"));
        AuditDraft draft = AuditDraft.change(new AuditResource("subject", scope.toString()),
                "/" + String.join("/", routed.call().path())
                        + (routed.flag("permanent") ? " permanently" : "")
                        + (shown == null ? "" : ": " + shown));
        routed.call().caller().audit(routed.call().method(),
                shown == null ? failed(draft, failure) : changed(draft, scope, shown));
    }

    private AuditDraft changed(AuditDraft draft, SubjectName scope, JsonNode result) {
        if (routed.call().method().equals("DELETE"))
            return draft.withValues(values(result), Map.of());
        Map<String, String> after = values(result);
        Map<String, String> replaced = settings(scope);
        replaced.keySet().retainAll(after.keySet());
        return draft.withValues(replaced, after);
    }

    /** Returns a scope's own config and mode, under the names that they have in the result of an update. */
    private Map<String, String> settings(SubjectName scope) {
        Map<String, String> settings = new HashMap<>();
        Optional.ofNullable(before.configs().get(scope))
                .ifPresent(config -> settings.putAll(values(SettingRoutes.describeUpdate(config))));
        Optional.ofNullable(before.modes().get(scope)).ifPresent(mode -> settings.put("mode", mode.name()));
        return settings;
    }

    /** The result of a deletion of versions is their numbers. */
    private static Map<String, String> values(JsonNode json) {
        if (!json.isObject())
            return Map.of("version", json.toString());
        return json.properties().stream().collect(Collectors.toMap(Map.Entry::getKey,
                each -> each.getValue().isValueNode() ? each.getValue().asText()
                        : each.getValue().toString()));
    }

    private static AuditDraft failed(AuditDraft draft, @Nullable Throwable failure) {
        return failure != null && RegistryException.unwrap(failure) instanceof RegistryException refusal
                && refusal.error().status() < RegistryError.INTERNAL.status()
                        ? draft.withOutcome(Result.FAILURE, refusal.error().name())
                        : draft.withOutcome(Result.UNKNOWN, "The registry's topic has not acknowledged it.");
    }
}
