package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.cluster.Removal;
import io.tidemark.testing.cluster.cloud.CloudMachines;
import io.tidemark.testing.cluster.cloud.CloudProfile;
import io.tidemark.testing.cluster.cloud.ProfileCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Cases that share a cluster, which saves its start. They run on new nodes of Tidemark, and then of Kafka. */
public final class CloudPart implements Part {
    private static final boolean WITH_KAFKA = Boolean.parseBoolean(System.getProperty("kafka", "true"));
    private static final List<String> COMPARED = List.of("mb_per_s", "java_p99_ms", "librdkafka_p99_ms",
            "replaced_s");
    /** The images take only the space that is written. */
    private static final int VOLUME_GIB = 256;

    /** What is measured on machines. */
    public interface MachineUse {
        void run(CloudMachines machines, Path home) throws Exception;
    }

    private final int volumesPerNode;
    private final List<CloudCase> cases;

    private CloudPart(int volumesPerNode, Stream<CloudCase> cases) {
        this.volumesPerNode = volumesPerNode;
        this.cases = cases.toList();
    }

    /** Returns the parts by name, with the sizes and durations that system properties choose. */
    public static Map<String, CloudPart> all() {
        Duration stall = Duration.ofSeconds(Integer.getInteger("stall.s", 20));
        Duration returnLimit = Duration.ofSeconds(Integer.getInteger("return.s", 45));
        Duration electionLimit = Duration.ofSeconds(Integer.getInteger("election.s", 90));
        Map<String, CloudPart> parts = new LinkedHashMap<>();
        parts.put("backfill",
                new CloudPart(1, Stream.of(new BackfillCase(Integer.getInteger("backfill.mb", 12_000),
                        Integer.getInteger("readers", 4)))));
        parts.put("outrun", new CloudPart(1,
                Stream.of(new OutrunCase(Duration.ofSeconds(Integer.getInteger("outrun.s", 300))))));
        parts.put("stall-all", new CloudPart(1,
                numbers("stall.all.s", "3,20").map(each -> new AllVolumesStall(Duration.ofSeconds(each)))));
        parts.put("stall-one", new CloudPart(1,
                Stream.of(false, true).map(each -> new OneVolumeStall(each, stall, returnLimit))));
        parts.put("stall-directory", new CloudPart(2, Stream.of(new OneDirectoryStall(stall))));
        parts.put("election", new CloudPart(1,
                numbers("fsync.ms", "300,1000").map(each -> new DeadControllerCase(each, electionLimit))));
        parts.put("busy", new CloudPart(1, Stream.of(
                new BusyMachineCase(Integer.getInteger("busy", 20), Integer.getInteger("requests", 1_000)))));
        return parts;
    }

    private static Stream<Integer> numbers(String property, String usual) {
        return Stream.of(System.getProperty(property, usual).split(",")).map(Integer::valueOf);
    }

    /**
     * Applies the profile to machines without nodes, and returns what was measured on them.
     *
     * @throws IOException if the profile cannot be applied or has no effect, with the reason
     */
    public static String checkProfile(Path directory) throws Exception {
        StringBuilder measured = new StringBuilder();
        withMachines(directory, CloudProfile.chosen(), 1,
                (machines, _) -> measured.append(new ProfileCheck(machines).run()));
        return measured.toString();
    }

    /** Returns the key of a figure for each case. */
    public Stream<String> keys(String figure) {
        return cases.stream().map(each -> each.name() + "_" + figure);
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        measure(false, directory, figures);
        if (WITH_KAFKA)
            measure(true, directory, figures);
        COMPARED.stream().flatMap(this::keys).forEach(key -> {
            double ratio = figures.number(key) / figures.number(key + "_kafka");
            if (Double.isFinite(ratio))
                figures.put(key + "_ratio", ratio);
        });
    }

    private void measure(boolean isKafka, Path directory, Figures figures) throws Exception {
        withMachines(directory, CloudProfile.chosen(), volumesPerNode, (machines, home) -> {
            try (CloudCluster cluster = new CloudCluster(machines, volumesPerNode, home, isKafka)) {
                for (CloudCase each : cases)
                    new CloudTrial(each, cluster, isKafka ? "_kafka" : "", figures).run();
            }
        });
    }

    /** Creates three machines below a directory, and removes them after their use. */
    public static void withMachines(Path directory, CloudProfile profile, int volumesPerNode, MachineUse use)
            throws Exception {
        Path home = Files.createTempDirectory(directory, "cloud-");
        try (Removal removal = Removal.start()) {
            removal.add(List.of("rm -rf '" + home + "'"));
            Namespaces namespaces = Namespaces.make(CloudCluster.NODES);
            removal.add(namespaces.removal());
            use.run(CloudMachines.create(profile,
                    new CloudMachines.Sizes(CloudCluster.NODES, volumesPerNode, VOLUME_GIB),
                    namespaces, home, removal), home);
        }
    }
}
