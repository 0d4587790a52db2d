package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.HistoryClient;
import io.tidemark.cli.verify.history.OperationKind;
import io.tidemark.cli.verify.history.OperationResult;
import io.tidemark.cli.verify.history.OperationStep;
import io.tidemark.cli.verify.history.OperationStep.Polled;
import io.tidemark.cli.verify.history.OperationStep.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A group that moves its partitions between its members at random. Some members notice late that they have lost a
 * partition, and read on until then.
 */
final class SimulatedGroup {
    private static final int MAX_POLLED = 6;

    /** A member, with its position in each partition that it believes to own. */
    private static final class Member {
        private final HistoryClient client;
        private final Map<Integer, Long> positions = new HashMap<>();

        Member(HistoryClient client) {
            this.client = client;
        }
    }

    private final MadeUpHistory history;
    private final SimulatedRun run;
    private final List<Member> members = new ArrayList<>();
    private final Member[] owners;
    private final long[] committed;

    /** Whether the client of the last commit knows that it has succeeded. */
    private final boolean[] isConfirmed;

    SimulatedGroup(MadeUpHistory history, SimulatedRun run, int partitions) {
        this.history = history;
        this.run = run;
        owners = new Member[partitions];
        committed = new long[partitions];
        isConfirmed = new boolean[partitions];
        join(history.member());
        join(history.member());
    }

    void join(HistoryClient client) {
        members.add(new Member(client));
    }

    /** Moves a partition, or lets a member notice its losses, or read and commit. */
    void step() {
        Member member = members.get(run.oneOf(members.size()));
        if (run.chance(10))
            move(run.oneOf(owners.length), member);
        else if (run.chance(10))
            noticeLosses(member);
        else if (members.indexOf(member) < 2)
            pollAndCommit(member);
    }

    private void move(int partition, Member next) {
        Member before = owners[partition];
        if (next.positions.containsKey(partition))
            return;
        owners[partition] = next;
        if (before != null && run.chance(50))
            noticeLosses(before);
        boolean isForgotten = committed[partition] > 0 && isConfirmed[partition]
                && run.breaks(BrokenPromise.FORGOTTEN_OFFSET);
        long position = isForgotten ? 0 : committed[partition];
        next.positions.put(partition, position);
        history.ok(next.client, OperationKind.GAINED, MadeUpHistory.position(partition, position));
    }

    private void noticeLosses(Member member) {
        for (int i = 0; i < owners.length; i++) {
            if (owners[i] != member && member.positions.remove(i) != null)
                history.ok(member.client, OperationKind.LOST, MadeUpHistory.position(i, -1));
        }
    }

    private void pollAndCommit(Member member) {
        List<Polled> polled = poll(member.client);
        history.poll(member.client, polled.toArray(Polled[]::new));
        if (polled.isEmpty() || run.chance(20))
            return;
        boolean isAccepted = commits(member.client, polled, true)
                || (polled.size() == 1 && run.breaks(BrokenPromise.STALE_COMMIT));
        history.run(member.client, OperationKind.COMMIT,
                isAccepted ? OperationResult.OK : OperationResult.UNKNOWN,
                positionsAfter(polled).toArray(Position[]::new));
    }

    /** Reads the next records of the partitions that a member believes to own. */
    List<Polled> poll(HistoryClient client) {
        Member member = member(client);
        List<Polled> polled = new ArrayList<>();
        member.positions.replaceAll((partition, position) -> {
            FaultlessLog.Read read = run.log(partition).read(position, 1 + run.oneOf(MAX_POLLED), true);
            if (!read.records().isEmpty())
                polled.add(new Polled(MadeUpHistory.TOPIC, partition, read.records()));
            return read.next();
        });
        return polled;
    }

    /**
     * Commits the offsets after some records, if the partitions still belong to the member.
     *
     * @param isKnown whether the member receives the result
     */
    boolean commits(HistoryClient client, List<Polled> polled, boolean isKnown) {
        Member member = member(client);
        if (!polled.stream().allMatch(each -> owners[each.partition()] == member))
            return false;
        for (Position each : positionsAfter(polled)) {
            committed[each.partition()] = each.offset();
            isConfirmed[each.partition()] = isKnown;
        }
        return true;
    }

    static List<Position> positionsAfter(List<Polled> polled) {
        return polled.stream().map(
                each -> MadeUpHistory.position(each.partition(), each.records().getLast().offset() + 1))
                .toList();
    }

    /** Lets a member read some records again. */
    void rewind(HistoryClient client, List<Polled> polled) {
        Member member = member(client);
        polled.forEach(each -> member.positions.put(each.partition(), each.records().getFirst().offset()));
        history.ok(client, OperationKind.ASSIGN, member.positions.entrySet().stream()
                .map(each -> MadeUpHistory.position(each.getKey(), each.getValue()))
                .toArray(OperationStep[]::new));
    }

    private Member member(HistoryClient client) {
        return members.stream().filter(each -> each.client.equals(client)).findFirst().orElseThrow();
    }
}
