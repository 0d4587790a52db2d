package io.tidemark.controller.balance;

import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.balance.MoveExecutor.Ended;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.call.BalanceDirective;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The automatic balance of one active controller: see the package for its phases. It starts nothing while somebody else
 * reassigns partitions, and gives a plan up when somebody cancels one of its moves. Switched off, it waits for the moves
 * under way, and starts only those of a {@link FactorRaise}. One thread at a time calls it.
 */
final class BalanceJob {
    /** For how long a new active controller takes over moves that brokers report. */
    static final long ADOPTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** For how long brokers may fail to report before the log says who is missing. */
    static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** For how many intervals between two looks the balance waits for a broker to come back. */
    static final int PATIENCE_INTERVALS = 2;

    /** The time between two steps while something is going on, in milliseconds. */
    static final long STEP_MS = 500;

    /** The same while it waits for somebody else, in milliseconds. */
    static final long WAIT_MS = 5_000;

    private static final String LOOKS = "checking the load of the brokers";
    private static final double BYTES_PER_MB = 1e6;
    private static final Logger LOG = LoggerFactory.getLogger(BalanceJob.class);

    private final long activatedNanos;
    private final MovesUnderWay underWay = new MovesUnderWay();
    private final FactorRaise raise = new FactorRaise();
    private @Nullable BalancePace pace;
    private Phase phase;
    private @Nullable BalanceSettings lastSettings;
    private String status = LOOKS;

    /** How many moves of the current plan are done. */
    private int moved;

    /** Since when each broker is known not to be running. */
    private Map<Integer, Long> absentSinceNanos = Map.of();

    /** What the last warning was about, since each is logged once. */
    private String lastObstacle = "";

    /** @param activatedNanos when the controller became active: it first takes over what an earlier one has left */
    BalanceJob(long activatedNanos) {
        this.activatedNanos = activatedNanos;
        phase = new Phase.Resting(activatedNanos + ADOPTION_NANOS);
    }

    BalanceStep step(Observation now) {
        if (isAdopting(now))
            adopt(now);
        Ended<Move> ended = underWay.observe(now);
        ended.done().forEach(each -> LOG.debug("Automatic balance: moved {}", each));
        onSwitch(now);
        raise.observe(now);
        List<Move> starts = advance(now, ended);
        if (pace != null && !underWay.isEmpty())
            pace.observe(now);
        List<Move> impossible = underWay.giveUp(now.nowNanos());
        impossible.forEach(each -> LOG.warn(
                "Automatic balance: cancelling the move of {} to brokers {}, since it has had no leader"
                        + " or no target for {} s",
                each, each.adding(), TimeUnit.NANOSECONDS.toSeconds(MovesUnderWay.PATIENCE_NANOS)));
        return new BalanceStep(starts, impossible.stream().map(Move::partition).toList(),
                withoutPreferredLeader(ended.done(), now), directive(),
                phase instanceof Phase.Looking(long since) ? OptionalLong.of(since) : OptionalLong.empty(),
                isFinished(now), nextMs(now));
    }

    private boolean isFinished(Observation now) {
        return !now.settings().isEnabled() && !raise.isPending() && underWay.isEmpty() && !isAdopting(now);
    }

    private boolean isAdopting(Observation now) {
        return now.nowNanos() - activatedNanos < ADOPTION_NANOS;
    }

    private void adopt(Observation now) {
        int adopted = underWay.adopt(now);
        if (adopted == 0)
            return;
        LOG.info("Automatic balance: resuming {} moves of the previous active controller", adopted);
        status = "resuming the moves of the previous active controller";
        if (pace == null)
            pace = new BalancePace(now);
    }

    /** Looks at once after it was switched on, or is to drain another broker. */
    private void onSwitch(Observation now) {
        BalanceSettings before = lastSettings;
        lastSettings = now.settings();
        boolean isNew = before != null
                && (!before.isEnabled() || !before.drained().equals(now.settings().drained()));
        if (isNew && now.settings().isEnabled() && phase instanceof Phase.Resting)
            phase = new Phase.Resting(now.nowNanos());
    }

    private List<Move> advance(Observation now, Ended<Move> ended) {
        return switch (phase) {
            case Phase.Resting(long until) -> rest(now, until);
            case Phase.Looking(long since) -> look(now, since);
            case Phase.Moving plan -> move(now, plan, ended);
        };
    }

    // ---- resting

    private List<Move> rest(Observation now, long untilNanos) {
        boolean isDue = (now.settings().isEnabled() && now.nowNanos() - untilNanos >= 0)
                || (raise.isDue(now) && !isAdopting(now));
        if (!isDue || !underWay.isEmpty())
            return List.of();
        int others = ofOthers(now);
        List<Integer> expected = expectedBrokers(now);
        if (others > 0) {
            obstacle("waiting for a manual reassignment of " + others + " partitions", "others");
        } else if (!expected.isEmpty()) {
            obstacle("waiting for brokers " + expected + ", which are not running", "absent " + expected);
        } else {
            status = LOOKS;
            phase = new Phase.Looking(now.nowNanos());
        }
        return List.of();
    }

    /** Returns how many partitions somebody else reassigns. */
    private int ofOthers(Observation now) {
        return now.image().topics().counts().reassigning() - underWay.reassigning(now);
    }

    /**
     * A plan that is made while a broker restarts would move what has to move back afterwards. Notes which brokers are
     * not running, and returns those that are expected back.
     */
    private List<Integer> expectedBrokers(Observation now) {
        Map<Integer, Long> absent = new HashMap<>();
        for (BrokerImage each : now.image().brokers().all()) {
            if (!each.canLead() && !now.settings().drained().contains(each.id()))
                absent.put(each.id(), absentSinceNanos.getOrDefault(each.id(), now.nowNanos()));
        }
        absentSinceNanos = absent;
        long patienceNanos = PATIENCE_INTERVALS * now.settings().intervalNanos();
        return absent.entrySet().stream().filter(each -> now.nowNanos() - each.getValue() < patienceNanos)
                .map(Map.Entry::getKey).sorted().toList();
    }

    /** Shows why nothing happens, and logs it unless the last obstacle was the same. */
    private void obstacle(String sentence, String key) {
        status = sentence;
        if (!lastObstacle.equals(key))
            LOG.info("Automatic balance: {}", sentence);
        lastObstacle = key;
    }

    // ---- looking

    private List<Move> look(Observation now, long sinceNanos) {
        boolean isWanted = now.settings().isEnabled() || raise.isDue(now);
        if (!isWanted || ofOthers(now) > 0 || !expectedBrokers(now).isEmpty()) {
            phase = new Phase.Resting(now.nowNanos());
            return List.of();
        }
        List<Integer> missing = now.running().stream().filter(each -> {
            BrokerLoad load = now.loads().get(each);
            return load == null || !load.hasReplicasSince(sinceNanos);
        }).toList();
        if (missing.isEmpty())
            return raise.isDue(now) ? planRaise(now) : plan(now);
        if (now.nowNanos() - sinceNanos > REPORT_NANOS)
            obstacle("waiting for brokers " + missing
                    + ", which do not report their load", "" + missing);
        return List.of();
    }

    private List<Move> planRaise(Observation now) {
        BalancePlan raised = raise.plan(now);
        if (!raised.moves().isEmpty())
            return begin(now, raised, true);
        if (raise.isPending())
            obstacle("cannot add missing replicas: their partitions have no leader, or no broker has room",
                    "raise");
        phase = new Phase.Resting(now.nowNanos());
        return List.of();
    }

    private List<Move> plan(Observation now) {
        BalancePlan balanced = BalancePlanner.plan(PlannerInput.of(now));
        if (balanced.obstacles().isEmpty())
            lastObstacle = "";
        else
            obstacle("cannot drain all replicas: " + balanced.obstacles().getFirst(), "drain");
        if (balanced.moves().isEmpty()) {
            status = balanced.obstacles().isEmpty() ? "all brokers are balanced" : status;
            phase = new Phase.Resting(now.nowNanos() + now.settings().intervalNanos());
            return List.of();
        }
        return begin(now, balanced, false);
    }

    private List<Move> begin(Observation now, BalancePlan plan, boolean isRaise) {
        underWay.plan(plan.moves(), now.image());
        moved = 0;
        LOG.info("Automatic balance: moving {} partitions, {} to copy; the first one {}", underWay.waiting(),
                megabytes(plan.bytesToCopy()), plan.moves().getFirst().reason().text());
        pace = new BalancePace(now);
        phase = new Phase.Moving(now.nowNanos(), underWay.waiting(), isRaise);
        return start(now);
    }

    static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / BYTES_PER_MB);
    }

    // ---- moving

    private List<Move> move(Observation now, Phase.Moving plan, Ended<Move> ended) {
        moved += ended.done().size();
        if (!ended.replaced().isEmpty())
            giveUp("a manual reassignment has cancelled or replaced the move of "
                    + ended.replaced().getFirst() + ", or a broker has no room for it");
        else if (!now.settings().isEnabled() && !plan.isRaise())
            giveUp("it is disabled");
        else if (underWay.waiting() > 0 && ofOthers(now) > 0)
            giveUp("a manual reassignment is in progress");
        List<Move> starts = start(now);
        if (underWay.isEmpty() && underWay.waiting() == 0) {
            LOG.info("Automatic balance: moved {} of {} partitions in {} s", moved, plan.planned(),
                    TimeUnit.NANOSECONDS.toSeconds(now.nowNanos() - plan.sinceNanos()));
            status = "has moved " + moved + " partitions";
            phase = new Phase.Resting(now.nowNanos() + (plan.isRaise() ? 0 : now.settings().intervalNanos()));
        }
        return starts;
    }

    private void giveUp(String why) {
        if (underWay.waiting() > 0)
            LOG.info("Automatic balance: skipping {} more moves, since {}", underWay.waiting(), why);
        underWay.dropWaiting();
    }

    private List<Move> start(Observation now) {
        List<Move> starts = underWay.start(now);
        for (Move each : starts) {
            if (each.isCopy())
                LOG.info("Automatic balance: moving {} ({}) from brokers {} to {}, {}", each,
                        megabytes(each.bytes()), each.from(), each.to(), each.why());
        }
        status = "moves " + underWay.size() + " partitions, and " + underWay.waiting() + " after them";
        return starts;
    }

    /** Returns the partitions that are still led by another replica than the new first one. */
    private static List<TopicIdPartition> withoutPreferredLeader(List<Move> done, Observation now) {
        List<TopicIdPartition> wrong = new ArrayList<>();
        for (Move each : done) {
            PartitionImage partition = now.partition(each.partition());
            if (partition != null && partition.leader() != partition.preferredLeader())
                wrong.add(each.partition());
        }
        return wrong;
    }

    // ---- what the shell has to do

    private BalanceDirective directive() {
        return BalanceDirective.newBuilder().addAllCopies(underWay.copies())
                .setCopyBytesPerSecond(pace == null ? 0 : pace.bytesPerSecond())
                .setStatus(status).build();
    }

    private long nextMs(Observation now) {
        if (!(phase instanceof Phase.Resting(long until)) || !underWay.isEmpty() || isAdopting(now))
            return STEP_MS;
        return raise.isPending() ? WAIT_MS
                : Math.max(WAIT_MS, TimeUnit.NANOSECONDS.toMillis(until - now.nowNanos()));
    }

    /** What the automatic balance is doing. */
    private sealed interface Phase {
        /** It waits until it looks at the shares of the brokers again. */
        record Resting(long untilNanos) implements Phase {}

        /** It waits for the reports of the brokers, to make a plan. */
        record Looking(long sinceNanos) implements Phase {}

        /** It carries out a plan of so many moves. */
        record Moving(long sinceNanos, int planned, boolean isRaise) implements Phase {}
    }
}
