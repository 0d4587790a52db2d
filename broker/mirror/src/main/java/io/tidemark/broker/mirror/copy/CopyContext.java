package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.port.SourceConnector;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;

/** What all copies on one shard use. */
record CopyContext(ShardReplicas replicas, Clock clock, SourceConnector connector,
        MirrorController controller) {
    Shard shard() {
        return replicas.shard();
    }

    long nowMs() {
        return clock.monotonicMs();
    }
}
