package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.ResourceSettings;
import java.time.Duration;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * How the cluster stores committed offsets.
 *
 * @param retention how long it keeps those of a group without members
 * @param maxMetadata the most characters that can be stored beside an offset
 */
record OffsetStorage(Duration retention, int maxMetadata) {
    static final String MAX_METADATA = "offset.metadata.max.bytes";

    private static final String RETENTION = "offsets.retention.minutes";

    /** Kafka's defaults, for brokers whose settings the client may not read. */
    private static final OffsetStorage DEFAULT = new OffsetStorage(Duration.ofDays(7), 4_096);

    /** Reads the settings of one broker; all should have the same. */
    static OffsetStorage read(ClusterClient clusterClient) throws CommandException {
        Node broker = clusterClient.brokers().iterator().next();
        try {
            ResourceSettings config = ResourceSettings.read(clusterClient, ConfigResource.Type.BROKER,
                    broker.idString());
            return new OffsetStorage(
                    Duration.ofMinutes(number(config.get(RETENTION), DEFAULT.retention.toMinutes())),
                    (int) number(config.get(MAX_METADATA), DEFAULT.maxMetadata));
        } catch (CommandException withoutRight) {
            return DEFAULT;
        }
    }

    private static long number(@Nullable String value, long otherwise) {
        return value == null ? otherwise : Long.parseLong(value);
    }
}
