package io.tidemark.testing.faults;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.faults.RoundSchedule.Planned;
import io.tidemark.testing.faults.RoundSchedule.Round;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.injection.LostRack;
import io.tidemark.testing.faults.injection.TestBed;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.rack.RackChecks;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/** Injects the faults of a schedule, each in a thread of its own, until the time is over. */
final class FaultRounds {
    private final RoundSchedule schedule;
    private final TestBed bed;
    private final RackChecks racks;
    private final RunLog log;
    private final RunDirectory directory;
    private final Set<FaultKind> injected = ConcurrentHashMap.newKeySet();

    FaultRounds(RoundSchedule schedule, TestBed bed, RackChecks racks, RunLog log, RunDirectory directory) {
        this.schedule = schedule;
        this.bed = bed;
        this.racks = racks;
        this.log = log;
        this.directory = directory;
    }

    /**
     * Returns after the first round that ends later than {@code duration}; all faults have ended then. A run
     * with an upgrade lasts until that has come, or it would test the earlier release only.
     *
     * @param isPossible which kinds are injected; others are left out of their rounds
     * @return a sentence for each promise of the product that was seen to be broken
     */
    List<String> run(Duration duration, Predicate<FaultKind> isPossible) throws Exception {
        List<String> findings = new ArrayList<>();
        long end = System.nanoTime() + duration.toNanos();
        try (Writer written = Files.newBufferedWriter(directory.file("schedule.txt"));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            while (System.nanoTime() < end || schedule.owesUpgrade()) {
                Round round = schedule.next();
                write(round, written);
                List<Planned> possible = round.faults().stream().filter(each -> isPossible.test(each.kind()))
                        .toList();
                if (possible.isEmpty())
                    continue;
                String problem = possible.stream().map(Planned::kind)
                        .anyMatch(each -> each.damagesData() || each.comesAlone())
                                ? bed.health().await(ClusterHealth.RECOVERS_WITHIN)
                                : null;
                if (problem != null) {
                    findings.add("the cluster is not healthy %d s after the end of round %d: %s".formatted(
                            ClusterHealth.RECOVERS_WITHIN.toSeconds(), round.number() - 1, problem));
                    break;
                }
                injectAll(possible, threads, findings);
                if (System.nanoTime() < end)
                    Pause.ms(round.quietMs());
            }
        }
        return findings;
    }

    /** Whether a fault of a kind has taken effect. */
    boolean hasInjected(FaultKind kind) {
        return injected.contains(kind);
    }

    /** Injects faults that overlap, and returns when all have ended. */
    private void injectAll(List<Planned> faults, ExecutorService threads, List<String> findings)
            throws InterruptedException {
        List<Future<Optional<String>>> injections = new ArrayList<>();
        for (Planned each : faults)
            injections.add(threads.submit(() -> inject(each)));
        for (Future<Optional<String>> each : injections)
            await(each, findings);
    }

    private static void write(Round round, Writer out) throws IOException {
        out.write("round " + round.number() + ", then " + round.quietMs() + " ms without faults\n");
        for (Planned each : round.faults())
            out.write("  at %5d ms for %5d ms: %s%n".formatted(each.beginMs(), each.lastsMs(), each.fault()));
        out.flush();
    }

    /** Returns the promise that was broken while the fault lasted, if any. */
    private Optional<String> inject(Planned planned) throws Exception {
        Pause.ms(planned.beginMs());
        Optional<String> obstacle = planned.fault().obstacle(bed);
        if (obstacle.isPresent()) {
            log.event("skips " + planned.fault() + ": " + obstacle.get());
            return Optional.empty();
        }
        long number = log.begin(planned.kind().option(), planned.fault());
        planned.fault().inject(bed);
        injected.add(planned.kind());
        Optional<String> finding = planned.fault() instanceof LostRack lost ? racks.whileAway(lost.rack())
                : planned.fault().check(bed);
        if (finding.isPresent())
            log.event(finding.get());
        Pause.ms(planned.lastsMs());
        planned.fault().heal(bed);
        log.end(number, planned.fault());
        return finding;
    }

    private static void await(Future<Optional<String>> fault, List<String> findings)
            throws InterruptedException {
        try {
            fault.get().ifPresent(findings::add);
        } catch (ExecutionException e) {
            findings.add("failed to inject or heal a fault: " + e.getCause());
        }
    }
}
