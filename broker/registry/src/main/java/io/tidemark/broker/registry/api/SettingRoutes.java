package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.RegistryRoute.query;
import static io.tidemark.broker.registry.api.RegistryRoute.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.registry.change.ScopeSettings;
import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.RegistryMode;
import io.tidemark.broker.registry.state.SubjectConfig;
import io.tidemark.broker.registry.state.SubjectName;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The routes below {@code /config} and {@code /mode}. Without a subject they mean the context. */
final class SettingRoutes {

    static final List<RegistryRoute> ALL = Stream.of("", "/{subject}").flatMap(scope -> Stream.of(
            query("GET /config" + scope, SettingRoutes::config),
            update("PUT /config" + scope, SettingRoutes::updateConfig, SettingRoutes::describeUpdate),
            update("DELETE /config" + scope, request -> deletion(request, ScopeSettings::deleteConfig),
                    SubjectConfig::toJson),
            query("GET /mode" + scope, SettingRoutes::mode),
            update("PUT /mode" + scope, SettingRoutes::setMode, SettingRoutes::describe),
            update("DELETE /mode" + scope, request -> deletion(request, ScopeSettings::deleteMode),
                    SettingRoutes::describe)))
            .toList();

    /** The name of {@link SubjectConfig#LEVEL} in an update. */
    private static final String LEVEL = "compatibility";

    private SettingRoutes() {}

    private static JsonNode config(RegistryRequest request) {
        SubjectName scope = request.scope(AclOperation.DESCRIBE);
        SubjectConfig config = isInherited(request, scope) ? request.image().config(scope)
                : request.image().configs().get(scope);
        if (config == null)
            throw RegistryError.CONFIG_NOT_FOUND
                    .exception("The " + scope.describe() + " has no config of its own.");
        return config.toJson();
    }

    private static JsonNode mode(RegistryRequest request) {
        SubjectName scope = request.scope(AclOperation.DESCRIBE);
        RegistryMode mode = isInherited(request, scope) ? request.image().mode(scope)
                : request.image().modes().get(scope);
        if (mode == null)
            throw RegistryError.MODE_NOT_FOUND
                    .exception("The " + scope.describe() + " has no mode of its own.");
        return describe(mode);
    }

    private static boolean isInherited(RegistryRequest request, SubjectName scope) {
        return scope.equals(SubjectName.DEFAULT) || request.routed().variable("subject").isEmpty()
                || request.flag("defaultToGlobal");
    }

    private static RegistryChange<SubjectConfig> updateConfig(RegistryRequest request) {
        SubjectName scope = request.scope(AclOperation.ALTER_CONFIGS);
        ObjectNode body = request.body();
        SubjectConfig update = SubjectConfig
                .from(body.hasNonNull(LEVEL) ? body.set(SubjectConfig.LEVEL, body.get(LEVEL)) : body);
        if (update.fields().isEmpty())
            throw RegistryError.INVALID_COMPATIBILITY
                    .exception("The request has no field of a config, such as '" + LEVEL + "'.");
        return RegistryChange.idempotent(image -> ScopeSettings.updateConfig(image, scope, update));
    }

    static JsonNode describeUpdate(SubjectConfig update) {
        ObjectNode reply = update.toJson();
        return reply.has(SubjectConfig.LEVEL) ? reply.set(LEVEL, reply.remove(SubjectConfig.LEVEL)) : reply;
    }

    private static RegistryChange<RegistryMode> setMode(RegistryRequest request) {
        SubjectName scope = request.scope(AclOperation.ALTER_CONFIGS);
        RegistryMode mode = RegistryMode.from(request.body());
        return RegistryChange
                .idempotent(image -> ScopeSettings.setMode(image, scope, mode, request.flag("force")));
    }

    private static <T> RegistryChange<T> deletion(RegistryRequest request,
            BiFunction<RegistryImage, SubjectName, RegistryChange.Decided<T>> delete) {
        SubjectName scope = request.scope(AclOperation.ALTER_CONFIGS);
        return image -> delete.apply(image, scope);
    }

    private static JsonNode describe(RegistryMode mode) {
        return RegistryJson.object().put("mode", mode.name());
    }
}
