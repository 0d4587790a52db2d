package io.tidemark.testing.cluster;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Prints what a long run is doing, and repeats it whenever nothing else has been printed for a while. Thread-safe. */
public final class PhaseReport {
    /** The report of this process. It is on stderr, since stdout has the result. */
    public static final PhaseReport STDERR = new PhaseReport(line -> System.err.println(line),
            System::nanoTime);

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);
    private static final int CHECK_MS = 500;

    private final Consumer<String> out;
    private final LongSupplier nanos;
    private String phase = "starting";
    private long begunNanos;
    private long printedNanos;

    PhaseReport(Consumer<String> out, LongSupplier nanos) {
        this.out = out;
        this.nanos = nanos;
        begunNanos = nanos.getAsLong();
        printedNanos = begunNanos;
    }

    /** Begins a phase, which lasts until the next one. Its name follows "still", as "reading all records" does. */
    public synchronized void begin(String name) {
        phase = name;
        begunNanos = nanos.getAsLong();
        print("  " + name);
    }

    /** Prints a line of the present phase. */
    public synchronized void print(String line) {
        out.accept(line);
        printedNanos = nanos.getAsLong();
    }

    /** Breaks long silences from now on, until the process ends. */
    public void startReminders() {
        Thread.ofPlatform().name("reminders").daemon().start(() -> {
            try {
                while (true) {
                    Pause.ms(CHECK_MS);
                    remindIfSilent();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    synchronized void remindIfSilent() {
        long now = nanos.getAsLong();
        if (now - printedNanos >= LONGEST_SILENCE.toNanos())
            print("  still " + phase + " (" + Duration.ofNanos(now - begunNanos).toSeconds() + " s)");
    }
}
