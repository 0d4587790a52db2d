package io.tidemark.testing.system.rehearsal;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** The steady load on a cluster: an application for each library. */
final class ShopApplications implements AutoCloseable {
    /** Longer than the libraries' default timeouts for a request and for a group's session. */
    private static final Duration PATIENCE = Duration.ofSeconds(75);
    private static final int POLL_MS = 500;

    private final ShopLogin login;
    private final RehearsalJournal journal;
    private final List<ShopApplication> applications = new ArrayList<>();
    private final Map<ApplicationLibrary, Long> knownStarts = new EnumMap<>(ApplicationLibrary.class);

    ShopApplications(ShopLogin login, RehearsalJournal journal) {
        this.login = login;
        this.journal = journal;
    }

    /** Starts the applications, whose histories and logs go to a directory. */
    void start(Map<ApplicationLibrary, Command> programs, Path directory, int firstNumber)
            throws IOException {
        for (var each : programs.entrySet()) {
            applications
                    .add(new ShopApplication(each.getKey(), each.getValue(), login, directory, firstNumber));
            applications.getLast().start();
        }
    }

    /** Expects each application to write and read new records in all its partitions, without a restart. */
    void expectProgress() throws Exception {
        expectProgress(_ -> true);
    }

    /** As {@link #expectProgress()}, for the applications of some libraries. */
    void expectProgress(Predicate<ApplicationLibrary> libraries) throws Exception {
        for (ShopApplication each : idleAfter(PATIENCE, libraries)) {
            journal.fail(each.library() + " has been idle in a partition for " + PATIENCE.toSeconds() + " s");
            restart(each);
        }
    }

    /** Restarts the applications that make no progress within a time. */
    void restartIdle(Duration patience) throws Exception {
        for (ShopApplication each : idleAfter(patience, _ -> true))
            restart(each);
    }

    /** Accepts that the readers have begun partitions at their start so far. */
    void acceptStartsFromBeginning() throws IOException {
        for (ShopApplication each : applications)
            knownStarts.put(each.library(), each.history().startsFromBeginning());
    }

    /**
     * Checks all that was acknowledged or read since the start, while the applications go on.
     *
     * @return the number of lost records, including those that acks=1 does not cover
     */
    long audit() throws Exception {
        Map<ShopApplication, ApplicationHistory> histories = histories();
        expectProgress();
        Map<ShopApplication, ApplicationHistory> later = histories();
        Map<String, ShopTopic> topics = ShopTopic.readAll(login,
                applications.stream().map(each -> each.library().topic()).toList());
        long lost = 0;
        for (ShopApplication each : applications) {
            lost += audit(each.library(), Objects.requireNonNull(histories.get(each)),
                    Objects.requireNonNull(later.get(each)),
                    Objects.requireNonNull(topics.get(each.library().topic())));
        }
        return lost;
    }

    private long audit(ApplicationLibrary library, ApplicationHistory history, ApplicationHistory later,
            ShopTopic topic) {
        RecordAudit audit = new RecordAudit(library.guarantee, history, Set.copyOf(later.read()), topic);
        journal.note(library + ": " + audit.summary());
        audit.violations().forEach(each -> journal.fail(library + ": " + each));
        if (later.startsFromBeginning() > knownStarts.getOrDefault(library, 0L))
            journal.fail(library + ": the reader has lost its position, and began again at offset 0");
        knownStarts.put(library, later.startsFromBeginning());
        return audit.lost().count();
    }

    private Set<ShopApplication> idleAfter(Duration patience, Predicate<ApplicationLibrary> libraries)
            throws Exception {
        long deadline = System.nanoTime() + patience.toNanos();
        Map<ShopApplication, ApplicationHistory> idle = histories();
        idle.keySet().removeIf(each -> !libraries.test(each.library()));
        while (!idle.isEmpty() && System.nanoTime() < deadline) {
            Pause.ms(POLL_MS);
            for (var each : Map.copyOf(idle).entrySet()) {
                if (each.getKey().history().hasAdvancedSince(each.getValue()))
                    idle.remove(each.getKey());
            }
        }
        return idle.keySet();
    }

    private Map<ShopApplication, ApplicationHistory> histories() throws IOException {
        Map<ShopApplication, ApplicationHistory> histories = new LinkedHashMap<>();
        for (ShopApplication each : applications)
            histories.put(each, each.history());
        return histories;
    }

    private void restart(ShopApplication application) throws Exception {
        journal.note("Restarting " + application.library());
        application.stop();
        application.start();
    }

    @Override
    public void close() {
        applications.forEach(ShopApplication::kill);
    }
}
