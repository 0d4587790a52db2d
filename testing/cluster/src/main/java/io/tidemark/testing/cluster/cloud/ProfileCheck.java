package io.tidemark.testing.cluster.cloud;

import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Measures each limit on the machine of node 1, while no node runs. A machine that is faster than the profile is
 * refused. One that is slower is not, since that may be temporary; the returned figures show it.
 */
public final class ProfileCheck {
    /** The kernel allows short bursts above a limit. */
    private static final double LEAST_SHARE_OF_TIME = 0.6;
    private static final int REPEATS = 100;

    private final CloudMachines machines;
    private final CloudProfile profile;

    public ProfileCheck(CloudMachines machines) {
        this.machines = machines;
        profile = machines.profile();
    }

    /**
     * Returns the profile and the measured figures as a text.
     *
     * @throws IOException if a limit has no effect
     */
    public String run() throws IOException {
        SystemCommand.require(List.of("perl", "-MTime::HiRes", "-e", "1"));
        double fsyncs = seconds("fsyncs", REPEATS * profile.fsyncMs() / 1e3, "sync" + " .".repeat(REPEATS));
        // No process listens yet, so each attempt is refused after one round trip.
        double roundTrips = seconds("round trips", REPEATS * profile.roundTripMs() / 1e3,
                "for _ in {1..%d}; do true < /dev/tcp/%s/9092 || true; done".formatted(REPEATS,
                        machines.address(2)));
        String volume = measureVolume();
        checkMemory();
        return String.format(Locale.ROOT, "%s; measured: %s, fsyncs of %.1f ms, round trips of %.1f ms",
                profile, volume,
                fsyncs * 1e3 / REPEATS, roundTrips * 1e3 / REPEATS);
    }

    private String measureVolume() throws IOException {
        int mib = ControlGroups.ofThisMachine().dirtyMib(profile) + 2 * profile.mibPerS();
        double buffered = seconds("dirty pages", 2, "dd if=/dev/zero of=probe bs=1M count=" + mib);
        double written = buffered + seconds("sync probe");
        requireAtLeast("write-back", (double) mib / profile.mibPerS(), written);
        String read = "dd if=probe of=/dev/null iflag=direct ";
        double large = seconds("reads", 1, read + "bs=1M count=" + profile.mibPerS());
        double small = seconds("operations", 1, read + "bs=4k count=" + profile.operationsPerS());
        return String.format(Locale.ROOT, "writes of %.0f MiB/s, reads of %.0f MiB/s, %.0f operations/s",
                mib / written,
                profile.mibPerS() / large, profile.operationsPerS() / small);
    }

    /** The holes of a file fill the page cache without any I/O. */
    private void checkMemory() throws IOException {
        SystemCommand.require(onVolume(
                """
                        rm probe
                        truncate -s %d holes
                        dd if=holes of=/dev/null bs=1M status=none
                        (($(fincore -nbo RES holes) <= %d)) || { echo "The profile cloud fails to limit the page cache"; false; }
                        rm holes
                        """
                        .formatted(profile.memoryBytes() * 9 / 8, profile.memoryBytes())));
    }

    private double seconds(String limit, double expected, String script) throws IOException {
        double seconds = seconds(script);
        requireAtLeast(limit, expected, seconds);
        return seconds;
    }

    private double seconds(String script) throws IOException {
        long start = System.nanoTime();
        SystemCommand.require(onVolume(script));
        return (System.nanoTime() - start) / 1e9;
    }

    private List<String> onVolume(String script) {
        return machines.inside(1,
                List.of("env", "-C", machines.images().directory(0).toString(), "bash", "-euc", script));
    }

    private static void requireAtLeast(String limit, double expected, double seconds) throws IOException {
        if (seconds < LEAST_SHARE_OF_TIME * expected)
            throw new IOException(String.format(Locale.ROOT,
                    "The profile cloud has no effect on %s on this machine: the check took %.2f s instead of %.2f s",
                    limit, seconds, expected));
    }
}
