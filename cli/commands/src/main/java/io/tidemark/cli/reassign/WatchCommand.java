package io.tidemark.cli.reassign;

import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.Progress;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.plan.CopyStatus;
import io.tidemark.common.admin.plan.CopyThrottle;
import io.tidemark.common.admin.plan.OngoingReassignments;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows how far the cluster's reassignments are until all have ended. */
@Command(name = "watch", description = "Shows the progress of reassignments until all are complete.", footer = {
    "", "Example:", "  tidemark reassign watch"})
final class WatchCommand extends ConnectingCommand {
    /** The most partitions in a table. */
    private static final int MAX_ROWS = 20;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    @Option(names = "--once", description = "Show the current state, and do not wait.")
    private boolean isOnce;

    @Option(names = "--remove-throttle", description = "Remove the limit of --throttle at the end.")
    private boolean removeThrottle;

    @Option(names = "--json", description = "One JSON object per line, each time the state was measured.")
    private boolean json;

    private final CountDownLatch stop = new CountDownLatch(1);

    @Override
    public Integer call() throws CommandException {
        try (ClusterClient client = options.connect();
                GracefulShutdown _ = new GracefulShutdown(stop::countDown, STOP_TIMEOUT)) {
            OngoingReassignments ongoing = new OngoingReassignments(client, SystemClock.INSTANCE);
            List<PlannedMove> moves = ongoing.read();
            if (!json)
                print(moves, out());
            if (isOnce && json)
                print(ongoing.status(), out());
            if (isOnce)
                return 0;
            boolean isEnded = follow(ongoing, moves, out());
            if (isEnded && removeThrottle)
                new CopyThrottle(client).remove();
            if (!json && isEnded)
                out().println(moves.isEmpty() ? "No partition is being moved"
                        : "Done: nothing is being moved any more");
        }
        return 0;
    }

    /** Shows the state until no partition is being moved. Returns whether that was reached. */
    private boolean follow(OngoingReassignments ongoing, List<PlannedMove> first, PrintWriter out)
            throws CommandException {
        List<PlannedMove> moves = first;
        CopyStatus shown = null;
        try (Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            while (!moves.isEmpty() && stop.getCount() > 0) {
                CopyStatus status = ongoing.status();
                if (!json)
                    progress.update(status.text());
                else if (!status.equals(shown))
                    print(status, out);
                shown = status;
                PlanExecution.pause(stop);
                moves = ongoing.read();
            }
        }
        return moves.isEmpty();
    }

    private static void print(CopyStatus status, PrintWriter out) {
        new JsonLines(out).write(status.json());
        out.flush();
    }

    private static void print(List<PlannedMove> moves, PrintWriter out) {
        Table table = new Table("PARTITION", "SIZE", "REPLICAS", "ADDING", "REMOVING");
        moves.stream().limit(MAX_ROWS)
                .forEach(each -> table.row(each.partition(), DataSize.format(each.bytes()),
                        BrokerIdList.text(each.from()), BrokerIdList.text(each.adding()),
                        BrokerIdList.text(each.removing())));
        table.print(out, "");
        if (moves.size() > MAX_ROWS)
            out.println("... and " + ConsoleText.count(moves.size() - MAX_ROWS, "more partition"));
        out.flush();
    }
}
