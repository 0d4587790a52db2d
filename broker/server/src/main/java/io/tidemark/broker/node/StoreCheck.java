package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.CordonConfig;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.AuditReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks changes of this broker's TLS and SASL settings before they are forwarded to the controllers, which cannot read
 * its files. Kafka's clients send changes of a broker's config to that broker. A request with settings that cannot be
 * used, or that are for another broker, is refused as a whole, and so is one with a connection limit for an unknown
 * listener, or a cordon of an unknown directory. Safe on any thread.
 */
final class StoreCheck implements Forwarding {
    /** Tells in an exception why a configuration cannot be used; may block. */
    interface Validator {
        void validate(DynamicBrokerConfig changed) throws IOException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(StoreCheck.class);

    private static final int NO_BROKER = -1;

    private final int ownId;
    private final Forwarding controllers;
    private final Supplier<DynamicBrokerConfig> newest;
    private final Validator validator;
    private final Executor io;

    /**
     * @param newest returns the configuration that is in force
     * @param io runs the validator
     */
    StoreCheck(int nodeId, Forwarding controllers, Supplier<DynamicBrokerConfig> newest, Validator validator,
            Executor io) {
        ownId = nodeId;
        this.controllers = controllers;
        this.newest = newest;
        this.validator = validator;
        this.io = io;
    }

    /** Returns the check of a controller's port, for which every broker is another one. */
    static StoreCheck ofController(Forwarding controller, Supplier<DynamicBrokerConfig> newest) {
        return new StoreCheck(NO_BROKER, controller, newest, _ -> {}, Runnable::run);
    }

    @Override
    public void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        check(key, version, body, done,
                () -> controllers.forward(key, version, body, principal, timeoutMs, done));
    }

    @Override
    public void changeDeletedTopic(DeletedTopicsRequest request, AuditActor actor,
            Consumer<DeletedTopicsResponse> done) {
        controllers.changeDeletedTopic(request, actor, done);
    }

    @Override
    public void reportAudit(AuditReport report, Runnable done) {
        controllers.reportAudit(report, done);
    }

    @Override
    public void forwardFor(ApiRequest<?> client, ApiKeys key, short version, ApiMessage body, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        check(key, version, body, done,
                () -> controllers.forwardFor(client, key, version, body, timeoutMs, done));
    }

    private void check(ApiKeys key, short version, ApiMessage body, Consumer<Outcome<ApiMessage>> done,
            Runnable forward) {
        Consumer<String> refuse = reason -> done.accept(
                new Outcome.Answered<>(
                        ErrorResponses.of(key, version, body, Errors.INVALID_REQUEST, reason)));
        List<BrokerConfigChange> all = BrokerConfigChange.in(body, () -> newest.get().ownValues());
        Optional<String> ignored = all.stream().filter(each -> each.brokerId() == ownId)
                .flatMap(each -> Stream.concat(ignoredLimits(each), ignoredCordon(each).stream()))
                .findFirst();
        List<BrokerConfigChange> changes = all.stream()
                .filter(each -> each.brokerId() == ownId ? each.affectsSecurity() : each.setsSecurity())
                .toList();
        if (ignored.isPresent() || changes.isEmpty()) {
            ignored.ifPresentOrElse(refuse, forward);
            return;
        }
        try {
            io.execute(() -> problem(changes).ifPresentOrElse(refuse, forward));
        } catch (RejectedExecutionException full) {
            done.accept(new Outcome.NotDone<>("The broker is too busy to check its settings."));
        }
    }

    /** Returns why connection limits of this broker would have no effect. */
    private Stream<String> ignoredLimits(BrokerConfigChange change) {
        return change.listenerLimits().entrySet().stream()
                .flatMap(each -> newest.get().ignoredRestriction(each.getKey(), each.getValue()).stream());
    }

    private Optional<String> ignoredCordon(BrokerConfigChange change) {
        return change.values().containsKey("cordoned.log.dirs")
                ? new CordonConfig(newest.get().with(change.values())).problem() : Optional.empty();
    }

    /** Returns why the changes are refused; empty if they are valid. May block. */
    private Optional<String> problem(List<BrokerConfigChange> changes) {
        for (BrokerConfigChange each : changes) {
            if (each.brokerId() != ownId || ownId == NO_BROKER)
                return Optional.of(
                        "%s cannot check the TLS and SASL settings of broker %d: send the request to"
                                .formatted(ownId == NO_BROKER ? "A controller" : "Broker " + ownId,
                                        each.brokerId())
                                + " that broker.");
        }
        // The controllers refuse a broker that is named twice.
        Map<String, Optional<String>> values = changes.getFirst().values();
        DynamicBrokerConfig changed = newest.get().with(values);
        return values.entrySet().stream()
                .flatMap(each -> each.getValue()
                        .flatMap(value -> changed.ignoredRestriction(each.getKey(), value)).stream())
                .findFirst().or(() -> unusable(changed));
    }

    private Optional<String> unusable(DynamicBrokerConfig changed) {
        try {
            changed.withResolvedSecrets("");
            validator.validate(changed);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            if (!changed.hasPlaceholders())
                return Optional.of(String.valueOf(e.getMessage()));
            // The messages of parsers may quote a value from the node's files or environment.
            LOG.warn("Refused a change of the TLS or SASL settings: {}", e.getMessage());
            return Optional.of(
                    "The TLS or SASL settings are invalid; the log of broker " + ownId + " has the reason.");
        }
    }

    /**
     * What AlterConfigs or IncrementalAlterConfigs changes in the configs of one broker.
     *
     * @param values the new values by the names of their keys; empty ones delete the key
     */
    private record BrokerConfigChange(int brokerId, Map<String, Optional<String>> values) {
        /**
         * Returns the changes of single brokers in a request; none for a request of another kind.
         *
         * @param current returns the dynamic configs that the request starts from
         */
        static List<BrokerConfigChange> in(ApiMessage request, Supplier<Map<String, String>> current) {
            return switch (request) {
                case AlterConfigsRequestData it -> it.resources().stream()
                        .flatMap(each -> brokerId(each.resourceType(), each.resourceName())
                                .map(id -> new BrokerConfigChange(id, replaced(each, current.get())))
                                .stream())
                        .toList();
                case IncrementalAlterConfigsRequestData it -> it.resources().stream()
                        .flatMap(each -> brokerId(each.resourceType(), each.resourceName())
                                .map(id -> new BrokerConfigChange(id, altered(each, current.get()))).stream())
                        .toList();
                default -> List.of();
            };
        }

        /** Parses the id as the controllers do, for which 01 is broker 1. */
        private static Optional<Integer> brokerId(byte resourceType, String name) {
            try {
                return resourceType == ConfigResource.Type.BROKER.id() ? Optional.of(Integer.parseInt(name))
                        : Optional.empty();
            } catch (NumberFormatException _) {
                return Optional.empty();
            }
        }

        private static Map<String, Optional<String>> replaced(
                AlterConfigsRequestData.AlterConfigsResource resource,
                Map<String, String> current) {
            Map<String, Optional<String>> values = new HashMap<>();
            current.keySet().forEach(name -> values.put(name, Optional.empty()));
            resource.configs().forEach(each -> values.put(each.name(), Optional.ofNullable(each.value())));
            return values;
        }

        private static Map<String, Optional<String>> altered(
                IncrementalAlterConfigsRequestData.AlterConfigsResource resource,
                Map<String, String> current) {
            Map<String, Optional<String>> values = new HashMap<>();
            resource.configs().forEach(each -> values.put(each.name(), altered(each, current)));
            return values;
        }

        private static Optional<String> altered(AlterableConfig config, Map<String, String> current) {
            OpType operation = OpType.forId(config.configOperation());
            if (operation == OpType.DELETE || config.value() == null)
                return Optional.empty();
            if (operation == OpType.SET)
                return Optional.of(config.value());
            String list = current.getOrDefault(config.name(),
                    DynamicConfigKeys.BROKER.find(config.name()).map(DynamicConfigKeys::fixedDefault)
                            .orElse(""));
            return Optional
                    .of(DynamicConfigKeys.changedList(list, config.value(), operation == OpType.SUBTRACT));
        }

        /** Returns whether it sets or deletes a TLS or SASL key. */
        boolean affectsSecurity() {
            return values.keySet().stream().anyMatch(BrokerConfigChange::isOfSecurity);
        }

        /** Returns whether it gives a TLS or SASL key a value. */
        boolean setsSecurity() {
            return values.entrySet().stream()
                    .anyMatch(each -> isOfSecurity(each.getKey()) && each.getValue().isPresent());
        }

        /** Returns the connection limits that it sets for single listeners. */
        Map<String, String> listenerLimits() {
            Map<String, String> limits = new HashMap<>();
            values.forEach((name, value) -> {
                if (name.startsWith(ListenerOverrides.PREFIX) && name.contains(".max.connection"))
                    value.ifPresent(limit -> limits.put(name, limit));
            });
            return limits;
        }

        private static boolean isOfSecurity(String key) {
            return key.contains("ssl.") || key.contains("sasl.");
        }
    }
}
