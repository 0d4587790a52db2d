package io.tidemark.testing.faults;

import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.EquipmentCheck;
import io.tidemark.testing.faults.machine.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The command line of {@code scripts/faults}. Its exit code is 1 if Tidemark has broken a promise. */
@Command(name = "scripts/faults", sortOptions = false, mixinStandardHelpOptions = true, description = "Runs a cluster under faults, with clients that write down all that they do, and judges the result.")
final class FaultsMain implements Callable<Integer> {
    private static final int MAX_MINUTES = 24 * 60;

    @Spec
    private CommandSpec spec;

    @Option(names = "--minutes", paramLabel = "M", defaultValue = "5", description = "For how long faults are injected (default: 5).")
    private double minutes;

    @Option(names = "--nodes", paramLabel = "3|5", defaultValue = "3", description = "The number of nodes (default: 3).")
    private int nodes;

    @Option(names = "--faults", split = ",", paramLabel = "NAME[,..]", description = "The kinds of faults; by default all but power that this machine supports.")
    private List<String> faults = List.of();

    @Option(names = "--workload", split = ",", paramLabel = "NAME[,..]", description = "The workloads; all by default.")
    private List<String> workloads = RunOptions.ALL_WORKLOADS;

    @Option(names = "--seed", paramLabel = "S", description = "Repeats the faults of another run.")
    private @Nullable Long seed;

    @Option(names = "--against", paramLabel = "kafka", description = "Then runs the same on Apache Kafka. The report has both side by side.")
    private @Nullable String against;

    @Option(names = "--containers", description = "Runs the nodes in containers, with a local Docker engine.")
    private boolean inContainers;

    @Option(names = "--dir", paramLabel = "DIR", required = true, description = "The directory for the directories of runs.")
    private Path directory;

    public static void main(String[] arguments) {
        CommandLine command = new CommandLine(new FaultsMain())
                .setExecutionExceptionHandler(FaultsMain::explain);
        command.getCommandSpec().usageMessage().footer(Arrays.stream(FaultKind.values())
                .map(each -> "  %-14s %s".formatted(each.option(), each.about())).toArray(String[]::new))
                .footerHeading("%nFaults:%n");
        System.exit(command.execute(arguments));
    }

    /** Prints the sentence of an expected failure, such as a missing program. */
    private static int explain(Exception failure, CommandLine command, ParseResult result) throws Exception {
        if (!(failure instanceof IOException))
            throw failure;
        System.err.println("faults: " + failure.getMessage());
        return CommandLine.ExitCode.USAGE;
    }

    @Override
    public Integer call() throws Exception {
        if (nodes != 3 && nodes != 5)
            throw new ParameterException(spec.commandLine(), "--nodes is 3 or 5");
        if (!(minutes > 0 && minutes <= MAX_MINUTES))
            throw new ParameterException(spec.commandLine(),
                    "--minutes is above 0, and at most " + MAX_MINUTES);
        if (against != null && !against.equals("kafka"))
            throw new ParameterException(spec.commandLine(), "--against takes 'kafka' only");
        for (String each : workloads) {
            if (!RunOptions.ALL_WORKLOADS.contains(each))
                throw new ParameterException(spec.commandLine(),
                        "There is no workload '" + each + "'. There are "
                                + String.join(", ", RunOptions.ALL_WORKLOADS));
        }
        if (inContainers && against != null)
            throw new ParameterException(spec.commandLine(), "Kafka's nodes do not run in containers");
        long chosenSeed = seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed;
        Map<Equipment, String> missing = missingEquipment();
        List<RunResult> results = new ArrayList<>();
        for (Product product : against == null ? List.of(Product.TIDEMARK)
                : List.of(Product.TIDEMARK, Product.KAFKA))
            results.add(run(
                    new RunOptions(product, inContainers, nodes, Duration.ofMillis((long) (minutes * 60_000)),
                            kinds(), workloads, chosenSeed, missing)));
        System.out.println("Report: " + RunResult.report(results));
        return results.getFirst().verdict().broken() == 0 ? 0 : 1;
    }

    private RunResult run(RunOptions options) throws Exception {
        System.err.println("Repeat it with: " + options.command());
        reportLeftOut(options);
        RunResult result = FaultRun.run(options, directory);
        System.out.println(options.product() + " " + options.product().version());
        result.verdict().lines().forEach(System.out::println);
        options.leftOut().forEach(each -> System.out.println("Left out: " + each));
        System.out.println("Run it again with: " + options.command());
        return result;
    }

    private List<FaultKind> kinds() {
        return faults.isEmpty() ? RunOptions.usualFaults()
                : faults.stream().map(this::kind).toList();
    }

    /** Returns what the faults need and this machine lacks; that is an error if the faults were asked for by name. */
    private Map<Equipment, String> missingEquipment() throws IOException {
        if (inContainers)
            return Map.of();
        Map<Equipment, String> missing = EquipmentCheck
                .missing(kinds().stream().flatMap(each -> each.equipment().stream())
                        .collect(Collectors.toSet()));
        if (!faults.isEmpty() && !missing.isEmpty())
            throw new IOException(String.join("; ", missing.values()));
        return missing;
    }

    /** Says which faults the schedule has and the nodes do not. */
    private void reportLeftOut(RunOptions options) {
        if (options.faults().stream().noneMatch(options::isPossible))
            throw new ParameterException(spec.commandLine(), "These nodes can have none of the faults");
        options.leftOut().forEach(each -> System.err.println("Left out: " + each));
    }

    private FaultKind kind(String name) {
        return Arrays.stream(FaultKind.values()).filter(each -> each.option().equals(name)).findFirst()
                .orElseThrow(() -> new ParameterException(spec.commandLine(), "There is no fault '" + name
                        + "'. There are " + Arrays.stream(FaultKind.values()).map(FaultKind::option)
                                .collect(Collectors.joining(", "))));
    }
}
