package io.tidemark.testing.bench.registry;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Registers distinct schemas on all three nodes at once, and verifies that each gets an id of its own. */
public final class RegistrationsPart implements Part {
    private static final int SUBJECTS = Math.ceilDiv(Integer.getInteger("registrations", 3_000),
            SampleVersion.PER_SUBJECT);
    private static final int CLIENTS = Integer.getInteger("clients", 12);
    private static final int NODES = 3;

    private final Set<Integer> ids = ConcurrentHashMap.newKeySet();

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (RegistryNodes nodes = new RegistryNodes(directory, NODES)) {
            // The first half warms the nodes up.
            registerAll(nodes, 0);
            Stopwatch watch = new Stopwatch();
            long[] nanos = registerAll(nodes, SUBJECTS);
            figures.put("registrations_per_s", nanos.length / watch.stop().wallS());
            figures.put("registration_p50_ms", Figures.percentileMs(nanos, 50));
            figures.put("registration_p99_ms", Figures.percentileMs(nanos, 99));
        }
    }

    private long[] registerAll(RegistryNodes nodes, int firstSubject) throws Exception {
        List<Callable<long[]>> subjects = IntStream.range(firstSubject, firstSubject + SUBJECTS)
                .<Callable<long[]>>mapToObj(subject -> () -> registerVersions(nodes, subject)).toList();
        LongStream.Builder nanos = LongStream.builder();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            for (Future<long[]> each : clients.invokeAll(subjects))
                Arrays.stream(each.get()).forEach(nanos);
        }
        return nanos.build().toArray();
    }

    private long[] registerVersions(RegistryNodes nodes, int subject) throws IOException {
        long[] nanos = new long[SampleVersion.PER_SUBJECT];
        for (int i = 0; i < nanos.length; i++) {
            SampleVersion sample = new SampleVersion(subject * SampleVersion.PER_SUBJECT + i + 1);
            long start = System.nanoTime();
            int id = nodes.register(subject % NODES + 1, sample.subject(), sample.schema());
            nanos[i] = System.nanoTime() - start;
            if (!ids.add(id))
                throw new IllegalStateException("Two schemas have the id " + id);
        }
        return nanos;
    }
}
