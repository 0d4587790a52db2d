package io.tidemark.cli.quorum;

import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.quorum.QuorumState.Member;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows who leads the controllers, who votes, and how far each is. */
@Command(name = "describe", description = "Shows the active controller, the voters, how many may fail, and the lag of each node.", footer = {
    "", "Example:", "  tidemark quorum describe"})
final class DescribeQuorumCommand extends ConnectingCommand {
    @Option(names = "--json", description = "One JSON object.")
    private boolean json;

    @Override
    public Integer call() throws CommandException {
        QuorumState quorum = options.query(QuorumCommand::read);
        if (json)
            new JsonLines(out()).write(json(quorum));
        else
            print(quorum, out());
        return 0;
    }

    private static void print(QuorumState quorum, PrintWriter out) {
        int voters = quorum.voters().size();
        out.println("Controller %d is active, in epoch %d".formatted(quorum.leader(), quorum.epoch()));
        out.println(QuorumState.tolerance(voters) + (quorum.inContact() == voters ? ""
                : "; %d in contact, so %d more may fail".formatted(quorum.inContact(), quorum.mayFail())));
        Table table = new Table("NODE", "ROLE", "LAG", "LAST CONTACT", "ADDRESS", "DIRECTORY ID");
        for (Member each : quorum.members())
            table.row(each.id(), role(quorum, each), each.lag(), contact(each), each.address(),
                    directory(each));
        table.print(out, "  ");
    }

    private static String role(QuorumState quorum, Member member) {
        if (member.id() == quorum.leader())
            return "active";
        return member.isVoter() ? "voter" : "observer";
    }

    private static String contact(Member member) {
        if (member.silentMs().isEmpty())
            return "never";
        return member.isInContact() ? "now" : member.silentMs().getAsLong() / 1_000 + " s ago";
    }

    private static @Nullable String directory(Member member) {
        return member.directoryId().equals(Uuid.ZERO_UUID) ? null : member.directoryId().toString();
    }

    private static Record json(QuorumState quorum) {
        record Replica(int node, String role, long lag, OptionalLong silentMs, @Nullable String address,
                @Nullable String directoryId) {}
        record Quorum(int leader, long epoch, long highWatermark, int majority, long inContact, long mayFail,
                List<Replica> nodes) {}
        List<Replica> nodes = quorum
                .members().stream().map(each -> new Replica(each.id(), role(quorum, each), each.lag(),
                        each.silentMs(), each.address().isEmpty() ? null : each.address(), directory(each)))
                .toList();
        return new Quorum(quorum.leader(), quorum.epoch(), quorum.highWatermark(),
                QuorumState.majority(quorum.voters().size()), quorum.inContact(), quorum.mayFail(), nodes);
    }
}
