package io.tidemark.testing.bench.registry;

import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.log.FullPageCache;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Writes the same Avro records to topics with and without validation, in turns, as fast as three nodes accept them. */
public final class ValidationPart implements Part {
    private static final int MEGABYTES = Integer.getInteger("megabytes", 400);
    private static final int ROUNDS = Integer.getInteger("rounds", 6);
    private static final int WARM_UP_ROUNDS = Integer.getInteger("warm.rounds", 3);
    private static final int PARTITIONS = 12;
    private static final int PRODUCERS = 4;
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 1_024;
    private static final Map<String, String> IDS = Map.of("confluent.value.schema.validation", "true");
    private static final Map<String, String> PAYLOADS = Map.of("confluent.value.schema.validation", "true",
            "schema.payload.validation", "true");
    private static final String SCHEMA = """
            {"type": "record", "name": "Order", "fields": [{"name": "id", "type": "long"},
              {"name": "quantity", "type": "int"}, {"name": "price", "type": "double"},
              {"name": "note", "type": ["null", "string"]}]}""";
    /** The size of the note's length, which is between 64 and 8,191. */
    private static final int LENGTH_BYTES = 2;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (RegistryNodes nodes = new RegistryNodes(directory, 3);
                FullPageCache cache = new FullPageCache(directory)) {
            Turns turns = new Turns(nodes, cache, directory, figures);
            turns.compare("id_100b", IDS, SMALL_BYTES);
            turns.compare("id_1k", IDS, LARGE_BYTES);
            turns.compare("payload_100b", PAYLOADS, SMALL_BYTES);
            turns.compare("payload_1k", PAYLOADS, LARGE_BYTES);
        }
    }

    /** Returns an order up to the text of its note, which fills the value. */
    private static byte[] prefix(int schemaId, int valueBytes) {
        ByteBuffer bytes = ByteBuffer.allocate(valueBytes).put(SchemaIdFormat.ID_MAGIC).putInt(schemaId);
        ByteUtils.writeVarlong(1_234_567_890L, bytes);
        ByteUtils.writeVarint(3, bytes);
        bytes.order(ByteOrder.LITTLE_ENDIAN).putDouble(19.99);
        ByteUtils.writeVarint(1, bytes);
        ByteUtils.writeVarint(bytes.remaining() - LENGTH_BYTES, bytes);
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private record Turns(RegistryNodes nodes, FullPageCache cache, Path directory, Figures figures) {
        void compare(String name, Map<String, String> configs, int valueBytes) throws Exception {
            List<ClusterComparison.Pair<LoadReport>> rounds = ClusterComparison
                    .inTurns(WARM_UP_ROUNDS + ROUNDS, () -> write(configs, valueBytes),
                            () -> write(Map.of(), valueBytes))
                    .stream().skip(WARM_UP_ROUNDS).toList();
            figures.put(name + "_mb_per_s", "plain", rounds, each -> each.mbPerS(valueBytes));
            figures.put(name + "_cpu_us", "plain", rounds, LoadReport::steadyCpuUsEach);
        }

        private LoadReport write(Map<String, String> configs, int valueBytes) throws Exception {
            try (LoadTopic topic = LoadTopic.create(nodes.cluster(), PARTITIONS, configs)) {
                topic.setValuePrefix(prefix(nodes.register(1, topic.name() + "-value", SCHEMA), valueBytes));
                SystemSync.sync(directory);
                cache.fill();
                return topic
                        .produce(ProduceLoad.batches(valueBytes, ProduceLoad.DEFAULT_BATCH_BYTES, PRODUCERS)
                                .upToMegabytes(MEGABYTES));
            }
        }
    }
}
