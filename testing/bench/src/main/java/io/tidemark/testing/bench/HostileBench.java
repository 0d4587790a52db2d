package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atMost;

import io.tidemark.testing.bench.Targets.Target;
import io.tidemark.testing.bench.quota.GreedyClientPart;
import io.tidemark.testing.bench.refused.RefusedClientsPart;
import io.tidemark.testing.cluster.HostileClients.Hostility;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Measures what hostile clients do to the others of three combined nodes with their defaults: 1,000 connections with
 * half a frame, 1,000 that never read, 10,000 that connect and leave, 1,000 that announce 2 GiB, 1,000 with random
 * bytes; each kind by itself and all together, within eight seconds. Meanwhile a client sends a record every
 * millisecond with acks=all and reads it. Reports its latency percentiles without and with the attack, each the best of
 * {@code -Drounds=N}, and the highest memory, threads and descriptors of any node. Another part measures a client
 * that writes as much as it can with a quota. The arguments select parts by name,
 * and {@code --dir DIR} sets the directory.
 */
final class HostileBench {
    private static final List<String> HEAP = List.of("-Xmx512m");
    private static final double MAX_RATIO = 2;
    private static final double MAX_RSS_MB = 700;
    private static final Map<String, Part> PARTS = new LinkedHashMap<>();

    static {
        PARTS.put("half-frames", new HostilePart("half_frames", EnumSet.of(Hostility.HALF_FRAMES)));
        PARTS.put("never-read", new HostilePart("never_read", EnumSet.of(Hostility.NEVER_READ)));
        PARTS.put("leave", new HostilePart("leave", EnumSet.of(Hostility.LEAVE)));
        PARTS.put("huge-frames", new HostilePart("huge_frames", EnumSet.of(Hostility.HUGE_FRAMES)));
        PARTS.put("random-bytes", new HostilePart("random_bytes", EnumSet.of(Hostility.RANDOM_BYTES)));
        PARTS.put("greedy", new GreedyClientPart());
        PARTS.put("refused-tls", new RefusedClientsPart("refused_tls", true));
        PARTS.put("refused-logins", new RefusedClientsPart("refused_logins", false));
        PARTS.put("all", new HostilePart("all", Set.of(Hostility.values())));
    }

    private HostileBench() {}

    private static Targets targets() {
        List<Target> all = new ArrayList<>();
        PARTS.forEach((name, part) -> {
            if (!(part instanceof HostilePart))
                return;
            String prefix = name.replace('-', '_');
            all.add(atMost(prefix + "_ack_p99_ratio", MAX_RATIO));
            all.add(atMost(prefix + "_end_to_end_p99_ratio", MAX_RATIO));
            all.add(atMost(prefix + "_peak_rss_mb", MAX_RSS_MB));
        });
        all.add(new Target("greedy_first_30_s_rate_ratio", 0.9, 1.1));
        all.add(new Target("greedy_rate_ratio", 0.9, 1.1));
        return new Targets(all);
    }

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("hostile", HostileBench.class, HEAP, PARTS, targets()).run(arguments);
    }
}
