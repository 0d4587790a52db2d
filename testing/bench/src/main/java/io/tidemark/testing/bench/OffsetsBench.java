package io.tidemark.testing.bench;

import io.tidemark.testing.bench.offsets.MembersLoad;
import io.tidemark.testing.bench.offsets.OffsetsLoad;

/**
 * Measures one node with 10 million committed offsets, or 50,000 groups with members, beside a tenth of them and with a
 * heap that is too small, also after {@code kill -9}. {@code -Dgroups=N}, {@code -Dpartitions=N} and {@code -Dmembers=N}
 * set the sizes, {@code -Dheap=SIZE} and {@code -Dsmall.heap=SIZE} the node's heaps. The arguments select parts by
 * name, and {@code --dir DIR} sets the directory.
 */
public final class OffsetsBench {
    private OffsetsBench() {}

    public static void main(String[] arguments) throws Exception {
        StateLoadSuite bench = new StateLoadSuite();
        int partitions = Integer.getInteger("partitions", 100);
        bench.add("offsets", Integer.getInteger("groups", 100_000),
                groups -> new OffsetsLoad(groups, partitions));
        bench.add("members", Integer.getInteger("members", 50_000), MembersLoad::new);
        bench.run("offsets", OffsetsBench.class, arguments);
    }
}
