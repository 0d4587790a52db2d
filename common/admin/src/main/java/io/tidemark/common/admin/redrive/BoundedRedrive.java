package io.tidemark.common.admin.redrive;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.LetterTopics;
import io.tidemark.common.admin.redrive.RedriveLoop.Wanted;
import io.tidemark.common.port.Clock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The result of a redrive, or of its preview, that ends in time for a page of the console.
 *
 * @param needingAppend the number of letters that were skipped since their records can only be appended
 * @param report as the command prints it
 * @param isCut whether a limit has ended it, so that letters may be left
 */
public record BoundedRedrive(List<String> lettersTopics, long records, long needingAppend, String report,
        boolean isCut) {
    private static final int TIME_LIMIT_S = 20;

    /** Handles up to {@code max} dead letters of a group. */
    public static BoundedRedrive run(ClusterClient cluster, String group, long max, boolean isSending,
            boolean mayAppend, Clock clock) throws CommandException {
        List<String> topics = LetterTopics.read(cluster, group).all();
        RedriveReport report = new RedriveReport(null, !isSending, _ -> {}, clock);
        RedriveRun run = new RedriveRun(cluster,
                new Wanted(group, new LetterFilter(Set.of(), null, null), max, mayAppend), null, null,
                isSending, clock);
        Future<?> limit = CompletableFuture.runAsync(run::stop,
                CompletableFuture.delayedExecutor(TIME_LIMIT_S, TimeUnit.SECONDS));
        run.run(topics, report);
        StringWriter text = new StringWriter();
        report.print(new PrintWriter(text));
        return new BoundedRedrive(topics, report.sent(), report.needingAppend(), text.toString(),
                limit.isDone() || report.sent() >= max);
    }
}
