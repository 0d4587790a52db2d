package io.tidemark.testing.bench;

import static io.tidemark.testing.bench.Targets.atLeast;

import io.tidemark.testing.bench.http.HttpWritesPart;
import java.util.List;
import java.util.Map;

/** Measures writing batches over HTTP beside Java's producer. The argument {@code --dir DIR} sets the directory. */
public final class HttpBench {
    private static final List<String> FLAGS = List.of("-Xmx512m", "-XX:TieredStopAtLevel=4");
    private static final Targets TARGETS = new Targets(
            List.of(atLeast("json_100b_mb_per_s_ratio", 0.5), atLeast("json_1k_mb_per_s_ratio", 0.5)));

    private HttpBench() {}

    public static void main(String[] arguments) throws Exception {
        new BenchmarkRunner("http", HttpBench.class, FLAGS, Map.of("writes", new HttpWritesPart()), TARGETS)
                .run(arguments);
    }
}
