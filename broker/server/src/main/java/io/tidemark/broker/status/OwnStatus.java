package io.tidemark.broker.status;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Describes the node itself, from values that any thread may read. Safe on any thread. */
public final class OwnStatus {
    private final NodeConfig config;
    private final MetadataCache images;
    private final Clock clock;
    private final String version;
    private final BooleanSupplier isStopping;
    private final Supplier<List<String>> catchingUp;
    private final long startedNanos;

    /** Creates the description of a node that is starting now. */
    public OwnStatus(NodeConfig config, MetadataCache images, Clock clock, String version,
            BooleanSupplier isStopping, Supplier<List<String>> catchingUp) {
        this.config = config;
        this.images = images;
        this.clock = clock;
        this.version = version;
        this.isStopping = isStopping;
        this.catchingUp = catchingUp;
        startedNanos = clock.monotonicNanos();
    }

    /** Returns the fields with which each response begins. */
    public NodeStatusResponse describe() {
        ClusterImage image = images.get();
        Readiness readiness = readiness(image);
        return NodeStatusResponse.newBuilder()
                .setReady(readiness.isReady())
                .addAllNotReadyBecause(readiness.reasonsAgainst())
                .setNodeId(config.nodeId())
                .setVersion(version)
                .setWallClockMs(clock.wallMs())
                .setUptimeMs(TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - startedNanos))
                .setControllerSilentMs(readiness.controllerSilentMs())
                .setControllerEpoch(image.epoch())
                .setMetadataOffset(image.endOffset())
                .setHasControllerRole(config.roles().contains(NodeConfig.Role.CONTROLLER))
                .addAllVoterIds(image.quorum().voters().keySet())
                .build();
    }

    private Readiness readiness(ClusterImage image) {
        BrokerImage self = image.brokers().broker(config.nodeId());
        return new Readiness(isStopping.getAsBoolean(), self != null && !self.isFenced(),
                images.stuckMs(), images.controllerSilentMs(),
                config.get(QuorumKeys.BROKER_SESSION_TIMEOUT_MS),
                catchingUp.get());
    }
}
