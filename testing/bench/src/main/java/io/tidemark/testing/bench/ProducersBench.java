package io.tidemark.testing.bench;

import io.tidemark.testing.bench.producers.ProducerStatesLoad;
import io.tidemark.testing.bench.producers.TransactionalIdsLoad;

/**
 * Measures one node with 10 million producer states, or a million transactional ids, beside a tenth of them and with a
 * heap that is too small, also after {@code kill -9}. {@code -Dproducers=N}, {@code -Dpartitions=N} and {@code -Dids=N}
 * set the sizes, {@code -Dheap=SIZE} and {@code -Dsmall.heap=SIZE} the node's heaps. The arguments select parts by
 * name, and {@code --dir DIR} sets the directory.
 */
public final class ProducersBench {
    private ProducersBench() {}

    public static void main(String[] arguments) throws Exception {
        StateLoadSuite bench = new StateLoadSuite();
        int partitions = Integer.getInteger("partitions", 100);
        bench.add("states", Integer.getInteger("producers", 100_000),
                producers -> new ProducerStatesLoad(producers, partitions));
        bench.add("ids", Integer.getInteger("ids", 1_000_000), TransactionalIdsLoad::new);
        bench.run("producers", ProducersBench.class, arguments);
    }

}
