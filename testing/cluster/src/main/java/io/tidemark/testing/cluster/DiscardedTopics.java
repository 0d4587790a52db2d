package io.tidemark.testing.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;

/** Deletes the topics of a benchmark, which would fill the disks if the cluster kept them for an undelete. */
public final class DiscardedTopics {
    private DiscardedTopics() {}

    /** Makes the cluster keep no deleted topics from now on, and deletes some. */
    public static KafkaFuture<Void> delete(Admin admin, Collection<String> names)
            throws InterruptedException {
        try {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""),
                    List.of(new AlterConfigOp(new ConfigEntry("deleted.topic.retention.ms", "0"),
                            AlterConfigOp.OpType.SET))))
                    .all().get();
        } catch (ExecutionException _) {
            // Earlier releases refuse the key, and keep no deleted topics.
        }
        return admin.deleteTopics(names).all();
    }
}
