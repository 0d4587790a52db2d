package io.tidemark.broker.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.registry.change.CompatibilityCheck;
import io.tidemark.broker.registry.change.SubmittedSchema;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;

/** The routes below {@code /compatibility}. A verdict on an outdated image could be wrong, so they need the latest. */
final class CompatibilityRoutes {

    static final List<RegistryRoute> ALL = List.of(
            check("POST /compatibility/subjects/{subject}/versions", CompatibilityRoutes::asNextVersion),
            check("POST /compatibility/subjects/{subject}/versions/{version}",
                    CompatibilityRoutes::againstVersion));

    private CompatibilityRoutes() {}

    private static RegistryRoute check(String line, Function<RegistryRequest, List<String>> check) {
        return RegistryRoute.of(line, new RegistryRoute.Query(RegistryRoute.Freshness.STRICT, request -> {
            List<String> reasons = check.apply(request);
            ObjectNode reply = RegistryJson.object().put("is_compatible", reasons.isEmpty());
            return request.flag("verbose") ? reply.set("messages", RegistryReplies.texts(reasons.stream()))
                    : reply;
        }));
    }

    private static List<String> asNextVersion(RegistryRequest request) {
        return new CompatibilityCheck(request.schemas()).asNextVersion(request.image(),
                request.submitted(request.subject(AclOperation.DESCRIBE)));
    }

    private static List<String> againstVersion(RegistryRequest request) {
        VersionKey key = request.version(AclOperation.DESCRIBE);
        Optional<SubjectVersion> earlier = request.versions().find(key, false);
        if (earlier.isEmpty() && key.version() != VersionKey.LATEST)
            throw RegistryError.VERSION_NOT_FOUND.exception("Version " + key.version() + " not found.");
        SubmittedSchema schema = request.submitted(key.subject());
        return earlier
                .map(each -> new CompatibilityCheck(request.schemas()).against(request.image(), schema, each))
                .orElse(List.of());
    }
}
