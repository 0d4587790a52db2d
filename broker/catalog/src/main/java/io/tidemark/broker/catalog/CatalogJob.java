package io.tidemark.broker.catalog;

import io.tidemark.broker.coordinator.CoordinatorRuntime.CommittedState;
import io.tidemark.broker.coordinator.CoordinatorRuntime.QueryCallback;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.task.Backoff;
import io.tidemark.replication.objectstore.Transfers;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Brings this broker's part of the catalog up to date in each interval. Owned by the shard that applies the metadata. */
public final class CatalogJob implements BrokerService {
    /**
     * What the job uses.
     *
     * @param groups reads the states of this broker's group coordinators
     */
    public record Ports(Catalog catalog, StoreRegistration writer, Transfers transfers, MetadataCache images,
            Consumer<QueryCallback<CommittedState<GroupsState>>> groups, Clock clock, Backoff backoff) {}

    private final Ports ports;
    private final long intervalMs;
    private final TopicDescriptions descriptions;
    private final TopicPublisher topics;
    private final OffsetPublisher offsets;
    private final DeletedTopics deleted;

    /** The configs of the image before the next change. */
    private TopicSettings settings;
    private volatile boolean isClosed;

    /** The broker epoch of this process, and whether the metadata has reached it. */
    private long brokerEpoch = -1;
    private boolean hasStarted;

    public CatalogJob(Ports ports, long intervalMs) {
        this.ports = ports;
        this.intervalMs = intervalMs;
        this.descriptions = new TopicDescriptions(ports.catalog);
        this.topics = new TopicPublisher(ports.catalog, ports.writer, descriptions);
        this.offsets = new OffsetPublisher(ports.catalog, descriptions);
        this.deleted = new DeletedTopics(ports.catalog, ports.writer);
        this.settings = ports.images.settings();
    }

    /** Starts the job. Safe on any thread. */
    @Override
    public void begin() {
        ports.transfers.shard().execute(() -> passIn(intervalMs));
    }

    /** Ends the job. Safe on any thread. */
    @Override
    public void close() {
        isClosed = true;
    }

    /** Notes the broker epoch that this process has got. */
    @Override
    public void onRegistered(long epoch) {
        brokerEpoch = epoch;
        startIfRegistered();
    }

    /** Renews the lease at once: until then other brokers take this one's claims for those of another cluster. */
    private void startIfRegistered() {
        if (hasStarted || brokerEpoch < 0 || ports.images.ownBrokerEpoch() != brokerEpoch)
            return;
        hasStarted = true;
        ports.writer.started();
        renewNow();
    }

    private void renewNow() {
        ports.transfers.run(ports.writer::renewIfInUse, _ -> {}, _ -> {});
    }

    /** Notes the deleted topics that may have objects. Called after the new image was published. */
    @Override
    public void onDelta(ClusterDelta delta) {
        for (TopicDelta each : delta.topics().values()) {
            TopicImage gone = each.after() == null ? each.before() : null;
            if (gone != null && !delta.after().deletions().isKept(gone.id())
                    && mayHaveObjects(settings.of(gone.name())))
                deleted.add(gone);
        }
        for (KeptTopic each : delta.purgedTopics()) {
            if (mayHaveObjects(settings.of(each)))
                deleted.add(each.topic());
        }
        settings = ports.images.settings();
        if (hasStarted && delta.before().brokers().all().size() == 1
                && delta.after().brokers().all().size() > 1)
            renewNow(); // the second broker needs this one's probe
        startIfRegistered();
    }

    private static boolean mayHaveObjects(TopicConfig topic) {
        return topic.get(TopicKeys.REMOTE_STORAGE_ENABLE)
                || topic.get(TopicKeys.REMOTE_LOG_DELETE_ON_DISABLE);
    }

    private void passIn(long ms) {
        ports.transfers.shard().schedule(ms, () -> {
            if (!isClosed)
                ports.groups.accept(
                        (states, _) -> ports.transfers.shard().dispatch(() -> pass(states), () -> {}));
        });
    }

    private void pass(List<CommittedState<GroupsState>> states) {
        ClusterImage image = ports.images.get();
        TopicSettings configs = settings;
        if (isClosed || !hasStarted || ports.images.isSessionExpired()
                || !ports.images.isAlive(ports.images.brokerId())) {
            passIn(intervalMs);
            return;
        }
        ports.transfers.run(() -> publish(states, image, configs), _ -> {
            ports.backoff.reset();
            passIn(intervalMs);
        }, _ -> passIn(ports.backoff.nextMs()));
    }

    /** Runs on an I/O thread. Its last request shows whether the store works, also if there is nothing to write. */
    private boolean publish(List<CommittedState<GroupsState>> states, ClusterImage image,
            TopicSettings configs)
            throws IOException {
        deleted.addPostponed(image.clusterId());
        if (!deleted.isEmpty())
            ports.writer.verify();
        if (ports.writer.renewIfInUse()) {
            descriptions.expire();
            if (isFirstBroker(image))
                topics.publish(image, configs, ports.clock.wallMs(), intervalMs);
            offsets.publish(states, image, configs);
            deleted.pass(ports.images, ports.clock.wallMs());
        } else if (isFirstBroker(image) || ports.transfers.health().outage() != null) {
            ports.catalog.list(Catalog.heartbeatOf(image.clusterId(), ports.writer.writerId()));
        }
        return true;
    }

    private boolean isFirstBroker(ClusterImage image) {
        return image.brokers().all().stream().filter(each -> !each.isFenced()).mapToInt(BrokerImage::id).min()
                .orElse(-1) == ports.images.brokerId();
    }
}
