package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.LoopImages.VolumeType;
import io.tidemark.testing.cluster.PhaseReport;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeSoftware;
import io.tidemark.testing.faults.machine.Platform;
import io.tidemark.testing.faults.machine.Product;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of {@code scripts/faults}. Its exit code is 1 only if Tidemark has broken a promise. */
@Command(name = "scripts/faults", sortOptions = false, abbreviateSynopsis = true, description = "Runs a cluster under faults, with clients that record each operation, and checks their history. Exits with 0 if all promises were kept, with 1 if one was broken, and with 2 if the run has no verdict.")
final class FaultsMain implements Callable<Integer> {
    private static final int MAX_MINUTES = 24 * 60;
    private static final int MAX_SHARDS = 64;
    private static final int NO_VERDICT = 2;
    private static final String NO_FAULTS = "none";
    private static final List<String> NOT_IN_RACKS = List.of("--against", "--combined", "--profile",
            "--registry", "--upgrade-from");

    @Spec
    private CommandSpec spec;

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "5", description = "For how long faults are injected (default: 5).")
    private double minutes;

    @Option(names = "--nodes", paramLabel = "3|5", defaultValue = "3", description = "The number of nodes (default: 3).")
    private int nodes;

    @Option(names = "--racks", description = "Runs three controllers and nine brokers in three racks instead. Unless --faults names others, the faults are the losses of a rack, during which writes must go on.")
    private boolean hasRacks;

    @Option(names = "--shards", paramLabel = "N", description = "The shards of each node; by default the seed gives each node 1 or 4.")
    private @Nullable Integer shards;

    @Option(names = "--faults", split = ",", paramLabel = "NAME", description = "The kinds of faults; by default all but upgrade and the losses of a rack that the machines support. With --load saturating also: none.")
    private List<String> faults = List.of();

    @Option(names = "--workload", split = ",", paramLabel = "NAME", description = "Of plain, acks-one, idempotent, transactions, assign, subscribe, topics, consumer, share, compacted and tiered; all by default. --racks excludes topics.")
    private List<String> workloads = List.of();

    @Option(names = "--load", paramLabel = "usual|saturating", defaultValue = "usual", description = "saturating adds librdkafka writers that do not wait for answers. They first run for up to a minute without faults, in which no replica may leave an ISR, no broker be fenced, no leader change and no record be stored twice.")
    private String load;

    @Option(names = "--profile", paramLabel = "cloud", description = "Gives each node a volume of 125 MiB/s and 3,000 operations a second, fsyncs of 5 ms, round trips of 2 ms to the others, and 1 GiB of memory. Runs in network namespaces.")
    private @Nullable String profile;

    @Option(names = "--file-system", paramLabel = "ext4|xfs", description = "Gives each node a volume with this file system, and runs in network namespaces. Without it, faults of disks use ext4 there.")
    private @Nullable String fileSystem;

    @Option(names = "--registry", description = "Also registers, deletes and reads schemas on all nodes at once.")
    private boolean hasRegistry;

    @Option(names = "--ordered-queue", description = "Also consumes a share group with share.ordering=key, with Kafka's consumer and over HTTP, and checks the order of each key.")
    private boolean hasOrderedQueue;

    @Option(names = "--combined", description = "Adds TLS, logins, ACLs, quotas, schema validation, a compacted and tiered topic, and mirrors to and from a second cluster.")
    private boolean isCombined;

    @Option(names = "--schedules", description = "Also writes, replaces and cancels scheduled records, with Kafka's producer, kcat and HTTP.")
    private boolean hasSchedules;

    @Option(names = "--steady", description = "With --combined: injects no faults, and requires that memory, descriptors, threads and disk use level off. Give it an hour.")
    private boolean isSteady;

    @Option(names = "--seed", paramLabel = "S", description = "Repeats the faults of another run.")
    private @Nullable Long seed;

    @Option(names = "--against", paramLabel = "kafka", description = "Then runs the same on Apache Kafka. The report has both side by side.")
    private @Nullable String against;

    @Option(names = "--containers", description = "Runs in containers. That is the default if a Docker engine answers.")
    private boolean inContainers;

    @Option(names = "--namespaces", description = "Runs in network namespaces, which needs root. That is the default without an engine, for --against and --steady, and if --faults names a power failure or a stall.")
    private boolean inNamespaces;

    @Option(names = "--upgrade-from", paramLabel = "DIR|COMMIT", description = "Starts the nodes from this distribution, or a build of this commit, and adds the fault upgrade (default for that fault: the previous release).")
    private @Nullable Path upgradeFrom;

    @Option(names = "--insert-bug", description = "Runs a build whose high watermark ignores a follower, to see that the checker finds it.")
    private boolean insertsBug;

    @Option(names = "--dir", paramLabel = "DIR", defaultValue = "${sys:tidemark.root}/deploy/target/faults", description = "Where each run gets a directory (default: deploy/target/faults).")
    private Path directory;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Shows this help.")
    boolean showsHelp;

    public static void main(String[] arguments) {
        Thread interruption = new Thread(FaultsMain::announceInterruption);
        Runtime.getRuntime().addShutdownHook(interruption);
        PhaseReport.STDERR.startReminders();
        int exitCode;
        try {
            exitCode = commandLine().execute(arguments);
        } catch (AssertionError | OutOfMemoryError e) {
            exitCode = explain(e, new PrintWriter(System.err, true, Charset.defaultCharset()));
        }
        Runtime.getRuntime().removeShutdownHook(interruption);
        System.exit(exitCode);
    }

    /** The machines are removed while the run's threads still use them, and what those report then is noise. */
    private static void announceInterruption() {
        System.err.println("faults: Interrupted. Removing the machines; the run has no verdict.");
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, Charset.defaultCharset()));
    }

    static CommandLine commandLine() {
        CommandLine command = new CommandLine(new FaultsMain())
                .setParameterExceptionHandler(
                        (failure, _) -> explain(failure, failure.getCommandLine().getErr()))
                .setExecutionExceptionHandler((failure, line, _) -> explain(failure, line.getErr()));
        command.getCommandSpec().usageMessage().footer(Arrays.stream(FaultKind.values())
                .map(each -> "  %-17s %s".formatted(each.option(), each.about())).toArray(String[]::new))
                .footerHeading("%nFaults:%n");
        return command;
    }

    /** Prints the message of an expected failure, such as a missing program, and the stack trace of any other. */
    private static int explain(Throwable failure, PrintWriter err) {
        if (failure instanceof IOException || failure instanceof ParameterException)
            err.println("faults: " + failure.getMessage());
        else
            failure.printStackTrace(err);
        return NO_VERDICT;
    }

    @Override
    public Integer call() throws Exception {
        validateLoad();
        validateRacks();
        validateVolumes();
        validate();
        long chosenSeed = seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed;
        List<NodeSoftware> contenders = new ArrayList<>(List.of(new NodeSoftware(Product.TIDEMARK,
                upgradeFrom == null ? null : upgradeFrom.toAbsolutePath(), insertsBug)));
        if (against != null)
            contenders.add(new NodeSoftware(Product.KAFKA, null, false));
        List<RunResult> results = new ArrayList<>();
        for (NodeSoftware each : contenders)
            results.add(
                    run(new RunOptions(each, platform(), layout(),
                            Duration.ofMillis((long) (minutes * 60_000)),
                            kinds(), workloads(), extras(), chosenSeed, shards, volumeType(), Map.of())));
        PhaseReport.STDERR.begin("writing the report");
        System.out.println("Report: " + RunResult.report(results));
        return results.getFirst().verdict().broken() == 0 ? 0 : 1;
    }

    private void validate() {
        require(nodes == 3 || nodes == 5, "--nodes is 3 or 5; --racks runs twelve");
        require(shards == null || (shards >= 1 && shards <= MAX_SHARDS),
                "--shards is from 1 to " + MAX_SHARDS);
        require(minutes > 0 && minutes <= MAX_MINUTES, "--minutes is above 0, and at most " + MAX_MINUTES);
        require(against == null || against.equals("kafka"), "--against takes 'kafka' only");
        require(!hasRegistry || (against == null && upgradeFrom == null),
                "--registry excludes --against and --upgrade-from, whose nodes may have no registry");
        require(!hasOrderedQueue || (against == null && upgradeFrom == null && !isCombined),
                "--ordered-queue excludes --against, --upgrade-from and --combined");
        require(!isCombined || (against == null && upgradeFrom == null),
                "--combined excludes --against and --upgrade-from, whose nodes may lack its features");
        require(!hasSchedules || (against == null && upgradeFrom == null && !isCombined),
                "--schedules excludes --against and --upgrade-from, whose nodes may have no scheduler, and --combined, since kcat does not log in");
        require(!isSteady || (isCombined && !hasRegistry),
                "--steady needs --combined and excludes --registry; otherwise the workloads' own data keeps growing");
        require(!isSteady || (faults.isEmpty() && !inContainers),
                "--steady excludes --faults and --containers");
        require(!inContainers || !inNamespaces, "--containers and --namespaces exclude each other");
        require(profile == null || profile.equals("cloud"), "--profile takes 'cloud' only");
        require(profile == null || !inContainers,
                "--profile excludes --containers, which have no loop devices");
        require(!inContainers || against == null, "Kafka's nodes do not run in containers");
        require(!workloads().contains(FaultWorkload.TIERED) || against == null,
                "Kafka's nodes have no object store for the workload tiered");
        require(!kinds().contains(FaultKind.UPGRADE) || upgradeFrom != null,
                "The fault upgrade needs --upgrade-from");
        require(upgradeFrom == null || Files.isRegularFile(upgradeFrom.resolve("bin/tidemark")),
                "--upgrade-from names no distribution: " + upgradeFrom + " has no bin/tidemark");
    }

    private void validateLoad() {
        require(isSaturated() || load.equals("usual"), "--load is usual or saturating");
        require(!isSaturated() || !isCombined,
                "--load saturating excludes --combined, since its writers do not log in");
        require(!faults.contains(NO_FAULTS) || (isSaturated() && faults.size() == 1 && upgradeFrom == null),
                "--faults none needs --load saturating, and excludes other faults and --upgrade-from");
    }

    private void validateVolumes() {
        require(volumeType() == null || !inContainers,
                "--file-system excludes --containers, which have no loop devices");
        require(volumeType() != VolumeType.XFS || profile == null,
                "--file-system xfs excludes --profile, whose volumes have ext4");
    }

    private @Nullable VolumeType volumeType() {
        if (fileSystem == null)
            return null;
        return Arrays.stream(VolumeType.values()).filter(each -> each.name().equalsIgnoreCase(fileSystem))
                .findFirst()
                .orElseThrow(
                        () -> new ParameterException(spec.commandLine(), "--file-system is ext4 or xfs"));
    }

    private void validateRacks() {
        if (!hasRacks) {
            kinds().forEach(
                    each -> require(!each.losesRack(), "The fault " + each.option() + " needs --racks"));
            return;
        }
        require(!spec.commandLine().getParseResult().hasMatchedOption("--nodes"),
                "--racks excludes --nodes: it always runs three controllers and nine brokers");
        for (String each : NOT_IN_RACKS)
            require(!spec.commandLine().getParseResult().hasMatchedOption(each),
                    "--racks excludes " + each + ", which needs nodes that are both broker and controller");
        require(!isSaturated(),
                "--racks excludes --load saturating, which needs nodes that are both broker and controller");
        require(!workloads().contains(FaultWorkload.TOPICS),
                "--racks excludes the workload topics, which moves replicas without regard to racks");
    }

    private ClusterLayout layout() {
        return hasRacks ? ClusterLayout.RACKS : ClusterLayout.of(nodes);
    }

    private boolean isSaturated() {
        return load.equals("saturating");
    }

    private void require(boolean condition, String message) {
        if (!condition)
            throw new ParameterException(spec.commandLine(), message);
    }

    private Platform platform() {
        if (profile != null)
            return Platform.CLOUD;
        if (inContainers)
            return Platform.CONTAINERS;
        boolean needsLoopDevices = !faults.isEmpty()
                && kinds().stream().flatMap(each -> each.equipment().stream())
                        .anyMatch(each -> Platform.CONTAINERS.lacks(each).isPresent());
        if (inNamespaces || isSteady || against != null || fileSystem != null || needsLoopDevices)
            return Platform.NAMESPACES;
        PhaseReport.STDERR.begin("looking for a Docker engine");
        Platform available = Platform.available();
        if (available == Platform.NAMESPACES)
            System.err.println(Platform.NO_ENGINE + ". Falling back to network namespaces.");
        return available;
    }

    private RunResult run(RunOptions wanted) throws Exception {
        try (FaultRun run = FaultRun.create(wanted, wanted.equipment(), directory)) {
            RunOptions options = run.options();
            if (!faults.isEmpty() && !options.missing().isEmpty())
                throw new IOException(String.join("; ", options.missing().values()));
            if (fileSystem != null && options.missing().containsKey(Equipment.DISKS))
                throw new IOException(options.missing().get(Equipment.DISKS));
            options.leftOut().forEach(each -> System.err.println("Left out: " + each));
            require(options.faults().isEmpty() || options.faults().stream().anyMatch(options::isPossible),
                    "These nodes can have none of the faults");
            System.err.println("Repeat it with: " + options.command());
            run.start();
            if (isSteady)
                run.watchUsage();
            else if (isSaturated())
                run.saturate();
            else
                run.injectRounds();
            return print(run.finish());
        }
    }

    private static RunResult print(RunResult result) throws IOException {
        RunOptions options = result.options();
        System.out.println(options.product() + " " + options.product().version());
        result.verdict().lines().forEach(System.out::println);
        options.leftOut().forEach(each -> System.out.println("Left out: " + each));
        System.out.println("Run it again with: " + options.command());
        return result;
    }

    private List<FaultKind> kinds() {
        if (isSteady || faults.contains(NO_FAULTS))
            return List.of();
        List<FaultKind> kinds = new ArrayList<>(
                faults.isEmpty() ? RunOptions.usualFaults(layout())
                        : faults.stream().map(this::kind).toList());
        if (upgradeFrom != null && !kinds.contains(FaultKind.UPGRADE))
            kinds.add(FaultKind.UPGRADE);
        return Collections.unmodifiableList(kinds);
    }

    private List<FaultWorkload> workloads() {
        Stream<FaultWorkload> chosen = workloads.isEmpty()
                ? FaultWorkload.usual().stream().filter(this::runsByDefault)
                : workloads.stream().map(this::workload);
        return Stream.concat(chosen,
                isCombined ? Stream.of(FaultWorkload.COMBINED, FaultWorkload.MIRRORED) : Stream.empty())
                .toList();
    }

    private Set<ExtraWorkload> extras() {
        return Arrays.stream(ExtraWorkload.values()).filter(each -> switch (each) {
            case REGISTRY -> hasRegistry;
            case ORDERED_QUEUE -> hasOrderedQueue;
            case SATURATION -> isSaturated();
            case SCHEDULES -> hasSchedules;
        }).collect(Collectors.toSet());
    }

    private boolean runsByDefault(FaultWorkload workload) {
        return switch (workload) {
            case TIERED -> against == null;
            // Kafka and earlier releases may lose its records.
            case ACKS_ONE -> against == null && upgradeFrom == null;
            // It keeps a tenth of the topics that it creates, so its load is not steady. It ignores racks.
            case TOPICS -> !isSteady && !hasRacks;
            default -> true;
        };
    }

    private FaultWorkload workload(String name) {
        return FaultWorkload.usual().stream().filter(each -> each.option().equals(name)).findFirst()
                .orElseThrow(() -> new ParameterException(spec.commandLine(),
                        "There is no workload '" + name + "'. There are "
                                + FaultWorkload.usual().stream().map(FaultWorkload::option)
                                        .collect(Collectors.joining(", "))));
    }

    private FaultKind kind(String name) {
        return Arrays.stream(FaultKind.values()).filter(each -> each.option().equals(name)).findFirst()
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "There is no fault '" + name
                        + "'. There are " + Arrays.stream(FaultKind.values()).map(FaultKind::option)
                                .collect(Collectors.joining(", "))));
    }
}
