package io.tidemark.testing.faults;

import io.tidemark.testing.faults.injection.Choices;
import io.tidemark.testing.faults.injection.ClusterFault;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.ClusterLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;

/**
 * The rounds of a run, as a function of its seed: how often {@link #next} is called, and when, changes none of them.
 * Each kind comes once before any comes again. A round has one fault as often as several, and at most one that may
 * damage data. A fault during which writes must go on, such as the loss of a rack, has a round to itself.
 */
final class RoundSchedule {
    private static final int MOST_AT_ONCE = 4;
    private static final int LATEST_BEGIN_MS = 3_000;
    private static final int SHORTEST_MS = 1_000;
    private static final int LONGEST_MS = 12_000;
    private static final int SHORTEST_QUIET_MS = 2_000;
    private static final int LONGEST_QUIET_MS = 8_000;

    /** The upgrade comes early, so that most faults meet the built release. */
    private static final int MOST_BEFORE_UPGRADE = 4;

    /**
     * A fault of a round.
     *
     * @param kind its kind
     * @param beginMs when it begins, from the beginning of the round
     * @param lastsMs how long it lasts once it is injected
     * @param fault what it does
     */
    record Planned(FaultKind kind, int beginMs, int lastsMs, ClusterFault fault) {}

    /** Faults that overlap, and the quiet time after them. */
    record Round(int number, List<Planned> faults, int quietMs) {}

    private final List<FaultKind> kinds;
    private final Choices choices;
    private final Random random;
    private final List<FaultKind> next = new ArrayList<>();
    private int rounds;
    private boolean owesUpgrade;

    RoundSchedule(long seed, List<FaultKind> kinds, ClusterLayout layout, int clientMachines) {
        this.kinds = List.copyOf(kinds);
        owesUpgrade = kinds.contains(FaultKind.UPGRADE);
        random = new Random(seed);
        choices = new Choices(layout, clientMachines, random);
    }

    Round next() {
        int count = random.nextBoolean() ? 1 : 2 + random.nextInt(MOST_AT_ONCE - 1);
        List<Planned> faults = new ArrayList<>();
        if (next.isEmpty())
            shuffle();
        boolean isDamaging = false;
        for (Iterator<FaultKind> each = next.iterator(); each.hasNext() && faults.size() < count;) {
            FaultKind kind = each.next();
            if ((isDamaging && kind.damagesData()) || (kind.comesAlone() && !faults.isEmpty()))
                continue;
            isDamaging |= kind.damagesData();
            each.remove();
            owesUpgrade &= kind != FaultKind.UPGRADE;
            faults.add(new Planned(kind, faults.isEmpty() ? 0 : random.nextInt(LATEST_BEGIN_MS),
                    between(SHORTEST_MS, LONGEST_MS), kind.choose(choices)));
            if (kind.comesAlone())
                break;
        }
        return new Round(++rounds, faults, between(SHORTEST_QUIET_MS, LONGEST_QUIET_MS));
    }

    /** Whether the kinds include the upgrade, and no round has had it yet. */
    boolean owesUpgrade() {
        return owesUpgrade;
    }

    private void shuffle() {
        next.addAll(kinds);
        Collections.shuffle(next, random);
        if (owesUpgrade && next.indexOf(FaultKind.UPGRADE) > MOST_BEFORE_UPGRADE)
            Collections.swap(next, next.indexOf(FaultKind.UPGRADE), MOST_BEFORE_UPGRADE);
    }

    private int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }
}
