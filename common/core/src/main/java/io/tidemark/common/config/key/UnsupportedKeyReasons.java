package io.tidemark.common.config.key;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The keys of current and older versions of Kafka that are not supported here, each with the reason. */
public final class UnsupportedKeyReasons {
    private static final Map<String, String> REASONS = new TreeMap<>();

    static {
        put("Kafka removed it in version 4", """
                auto.include.jmx.reporter broker.id.generation.enable control.plane.listener.name
                controlled.shutdown.max.retries controlled.shutdown.retry.backoff.ms
                delegation.token.master.key inter.broker.protocol.version log.message.downconversion.enable
                log.message.format.version log.message.timestamp.difference.max.ms
                offsets.commit.required.acks password.encoder.cipher.algorithm password.encoder.iterations
                password.encoder.key.length password.encoder.keyfactory.algorithm
                password.encoder.old.secret password.encoder.secret reserved.broker.max.id
                zookeeper.clientCnxnSocket zookeeper.connect zookeeper.connection.timeout.ms
                zookeeper.max.in.flight.requests zookeeper.metadata.migration.enable
                zookeeper.session.timeout.ms zookeeper.set.acl zookeeper.ssl.client.enable
                zookeeper.ssl.keystore.location zookeeper.ssl.keystore.password
                zookeeper.ssl.truststore.location zookeeper.ssl.truststore.password""");
        put("it tunes a part of Kafka that does not exist here", """
                controller.performance.always.log.threshold.ms controller.performance.sample.period.ms
                controller.socket.timeout.ms delete.records.purgatory.purge.interval.requests
                fetch.purgatory.purge.interval.requests
                group.coordinator.append.linger.ms group.coordinator.background.threads
                group.coordinator.threads
                group.share.initialize.retry.interval.ms internal.metadata.delete.delay.millis
                internal.metadata.log.segment.bytes internal.metadata.max.batch.size.in.bytes
                kafka.metrics.polling.interval.secs log.initial.task.delay.ms
                producer.id.expiration.check.interval.ms producer.purgatory.purge.interval.requests
                remote.log.index.file.cache.ttl.ms remote.log.manager.copy.quota.window.num
                remote.log.manager.copy.quota.window.size.seconds
                remote.log.manager.fetch.quota.window.num
                remote.log.manager.fetch.quota.window.size.seconds
                remote.log.manager.task.retry.backoff.max.ms
                remote.log.manager.task.retry.backoff.ms remote.log.manager.task.retry.jitter
                remote.log.manager.thread.pool.size server.max.startup.time.ms
                share.coordinator.append.linger.ms
                share.coordinator.cold.partition.snapshot.interval.ms
                share.coordinator.threads
                share.fetch.purgatory.purge.interval.requests unclean.leader.election.interval.ms
                unstable.api.versions.enable unstable.feature.versions.enable""");
        put("it names or serves a Java class, and classes cannot be loaded here",
                """
                        group.share.dlq.manager.class.name group.share.persister.class.name kafka.metrics.reporters""");
        put("it names a security class, and any but Kafka's default stops the start", """
                sasl.oauthbearer.jwt.retriever.class
                sasl.oauthbearer.jwt.validator.class security.providers ssl.engine.factory.class""");
        put("a node gets its access tokens with a client's secret, not with an assertion", """
                sasl.oauthbearer.assertion.algorithm
                sasl.oauthbearer.assertion.claim.aud sasl.oauthbearer.assertion.claim.exp.seconds
                sasl.oauthbearer.assertion.claim.iss sasl.oauthbearer.assertion.claim.jti.include
                sasl.oauthbearer.assertion.claim.nbf.seconds sasl.oauthbearer.assertion.claim.sub
                sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
                sasl.oauthbearer.assertion.private.key.passphrase
                sasl.oauthbearer.assertion.template.file""");
    }

    private UnsupportedKeyReasons() {}

    /** Why the key is not supported; empty if Kafka does not have it either. */
    public static Optional<String> reason(String name) {
        return Optional.ofNullable(REASONS.get(name));
    }

    /** The reasons by key. */
    public static Map<String, String> all() {
        return Map.copyOf(REASONS);
    }

    private static void put(String reason, String names) {
        for (String name : List.of(names.split("\\s+")))
            REASONS.put(name, reason);
    }
}
