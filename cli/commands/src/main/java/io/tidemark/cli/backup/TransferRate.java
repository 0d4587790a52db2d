package io.tidemark.cli.backup;

import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.JobProgress;
import java.util.ArrayDeque;
import java.util.Deque;

/** Derives the rate and the time left from the recent progress of a job's phase. Owned by the command's main thread. */
final class TransferRate {
    /** The rate is that of this time, so that it follows a changed throttle. */
    private static final long WINDOW_MS = 20_000;
    private static final long MIN_SPAN_MS = 1_000;
    private static final int MAX_SAMPLES = 100;
    private static final double MS_PER_SECOND = 1_000;

    private record ProgressSample(long atMs, long doneBytes) {}

    private final Deque<ProgressSample> samples = new ArrayDeque<>();
    private String phase = "";

    /** Returns what follows the sizes in a line of progress; empty until the rate is known. */
    String suffix(JobProgress progress, long nowMs) {
        long done = progress.getDoneBytes();
        if (!phase.equals(progress.getPhase())
                || (!samples.isEmpty() && done < samples.getLast().doneBytes()))
            samples.clear();
        phase = progress.getPhase();
        // The first bytes include those of an earlier run, which took no time.
        if (done == 0)
            return "";
        samples.add(new ProgressSample(nowMs, done));
        while (samples.size() > MAX_SAMPLES || nowMs - samples.getFirst().atMs() > WINDOW_MS)
            samples.removeFirst();
        ProgressSample first = samples.getFirst();
        if (nowMs - first.atMs() < MIN_SPAN_MS)
            return "";
        double bytesPerMs = (double) (done - first.doneBytes()) / (nowMs - first.atMs());
        String rate = ", " + DataSize.format(Math.round(bytesPerMs * MS_PER_SECOND)) + "/s";
        long left = progress.getTotalBytes() - done;
        return left > 0 && bytesPerMs > 0
                ? rate + ", " + Wording.duration(Math.round(left / bytesPerMs)) + " left"
                : rate;
    }
}
