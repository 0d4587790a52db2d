package io.tidemark.broker.sim.mutation;

import io.tidemark.broker.sim.ScheduledRecords;
import io.tidemark.sim.mutation.Mutation;
import java.util.List;

/** Bugs that the simulation of schedules must detect. */
final class SchedulerMutations {
    private static final String SCHEDULER = "io.tidemark.broker.scheduler.";

    static final List<Mutation> ALL = List.of(
            of("trusts its machine's clock", 7, "DeliveryLane", "clock.agreedMs(), limit",
                    "clock.wallMs(), limit"),
            of("trusts a clock that it has not compared", 40, "PartitionScheduler",
                    "!context.isTimeKnown()", "false"),
            of("stores a due time by a clock that it has not compared", 1, "ScheduleAdmission",
                    "context.isTimeKnown()", "true"),
            of("delivers before it has replayed its claims", 20, "DeliveryRound",
                    "whenReplayed(claimEndOffset,", "whenReplayed(0,"),
            of("delivers what was cancelled before its claim", 0, "DeliveryRound",
                    "return outcome != ClaimOutcome.WON;", "return false;"),
            of("commits a claim that deletes a newer schedule", 0, "ScheduleIndex",
                    "current == null || current.offset >= claimEndOffset", "true"),
            of("ignores an open transaction before its claim", 25, "ScheduleIndex",
                    "holders.size() > (holders.contains(producerId) ? 1 : 0)", "false"),
            of("applies aborted transactions", 0, "LogChange", "!marker.isAbort()", "true"),
            of("lets a commit override later records", 0, "ScheduleIndex", "each.offset() < written.offset()",
                    "false"),
            of("forgets a schedule whose lock was aborted", 3, "ScheduleIndex",
                    "schedule != null && locked.contains(schedule)", "false"),
            of("commits although a target has refused", 2, "DeliveryRound", "failed.isEmpty()", "true"),
            of("never tries refused records again", 2, "HeldTargets", "retried = refused;", ""),
            of("takes records for absent that it has not read", 13, "ScheduleLookup",
                    "offsets[next] < endOffset",
                    "offsets[next] <= endOffset"),
            new Mutation("a scheduler leaves a round open when its broker stops",
                    ScheduledRecords.MovesRunner.class,
                    50, SCHEDULER + "HostedSchedulers", "context.first().drain(), context.retries().drain()",
                    ""));

    private SchedulerMutations() {}

    private static Mutation of(String claim, int knownSeed, String type, String from, String to) {
        return new Mutation("a scheduler " + claim, ScheduledRecords.Runner.class, knownSeed,
                SCHEDULER + type, from, to);
    }
}
