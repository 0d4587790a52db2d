package io.tidemark.testing.faults.machine;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes of a run execute.
 *
 * @param upgradeFrom the distribution of an earlier release, which each node runs until it is upgraded
 * @param hasInsertedBug whether the nodes have the {@link InsertedBug}
 */
public record NodeSoftware(Product product, @Nullable Path upgradeFrom, boolean hasInsertedBug) {
    /** The built distribution. */
    public static final NodeSoftware BUILT = new NodeSoftware(Product.TIDEMARK, null, false);

    /** Whether each node by default syncs and replicates a record before it acknowledges it, whatever the acks. */
    public boolean hasDurableDefaults() {
        return product == Product.TIDEMARK && upgradeFrom == null;
    }
}
