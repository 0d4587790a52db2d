package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.RandomHistory;
import io.tidemark.controller.call.CommittedEntry;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs one seed: three controllers share a committed log; their leadership moves, they hang, crash and lag, and the
 * network loses, duplicates and delays messages. The broker's image always equals the log's image at the same offset,
 * and never goes back. A command with a response was executed once, one that is reported as not executed was not, and
 * none is executed twice. After all faults are healed the broker catches up, and every command has an outcome.
 */
final class ClientRun {
    /** The number of event kinds that {@link #happened} counts. */
    static final int KINDS = 7;

    private static final int EVENTS = 150;
    private static final int LONGEST_COMMAND_MS = 6_000;

    private final PullerWorld world;
    private final SeededRandomness random;
    private final RandomHistory history;
    private final Set<Integer> paused = new TreeSet<>();
    private final RandomCommands commands;
    private final List<ControllerAndEpoch> found = new ArrayList<>();
    private final boolean damagesResponses;
    private int damagedInARow;
    private int deltasAtDamage;

    ClientRun(long seed) {
        world = new PullerWorld(seed);
        random = new SeededRandomness(seed).fork("run");
        history = new RandomHistory(random.fork("history"));
        commands = new RandomCommands(world, random.fork("commands"));
        world.controllers.values().forEach(commands::serve);
        world.channel.addListener(found::add);
        damagesResponses = random.oneIn(3);
    }

    void run() {
        world.lead(1);
        appendEntries();
        degradeNetwork();
        world.begin();
        for (int i = 0; i < EVENTS; i++) {
            event();
            world.runForMs(random.nextInt(random.oneIn(10) ? 2_000 : 60));
        }
        heal();
        world.untilCaughtUp(10_000);
        appendEntries();
        world.untilCaughtUp(1_000);
        world.runForMs(LONGEST_COMMAND_MS);
        commands.check();
        assertThat(found).isSortedAccordingTo(Comparator.comparingInt(ControllerAndEpoch::epoch));
        assertThat(world.fatal).isEmpty();
        world.faults.assertNothingBroken();
    }

    private void degradeNetwork() {
        world.calls.maxDelayMs = random.oneIn(4) ? 400 : 1 + random.nextInt(30);
        world.calls.lostOneIn = random.oneIn(2) ? 5 + random.nextInt(50) : Integer.MAX_VALUE;
        world.calls.doubledOneIn = random.oneIn(2) ? 3 + random.nextInt(20) : Integer.MAX_VALUE;
    }

    private void event() {
        switch (random.nextInt(18)) {
            case 0 -> newLeader();
            case 1 -> newLeaderUnknownToTheOldOne();
            case 2 -> hang();
            case 3 -> resumeAll();
            case 4 -> restart();
            case 5 -> world.calls.cut(randomController().id, random.oneIn(2));
            case 6 -> world.calls.disconnect(randomController().id);
            case 7 -> degradeNetwork();
            case 8 -> reportOutdatedLeader();
            case 9 ->
                randomController().tampering = damagesResponses && random.oneIn(2) ? this::damaged
                        : response -> response;
            case 10, 11, 12 -> commands.forward();
            default -> appendEntries();
        }
    }

    private ScriptedController randomController() {
        return world.controller(1 + random.nextInt(3));
    }

    /** Only the latest leader can commit, unless it hangs. */
    private void appendEntries() {
        for (ScriptedController each : world.controllers.values()) {
            boolean leads = each.isActive && each.epoch() == world.log.image().epoch();
            for (int i = random.nextInt(5); leads && i >= 0; i--)
                world.log.appendRandom(history, random);
            if (!paused.contains(each.id) && (leads || (!each.isActive && random.oneIn(2))))
                each.catchUp(leads ? world.log.endOffset()
                        : Math.min(world.log.endOffset(), each.endOffset() + random.nextInt(20)));
        }
    }

    private void newLeader() {
        ScriptedController next = randomController();
        if (!paused.contains(next.id))
            world.lead(next.id);
    }

    private void newLeaderUnknownToTheOldOne() {
        ScriptedController next = randomController();
        if (paused.contains(next.id) || next.isActive)
            return;
        next.catchUp(world.log.endOffset());
        next.activate();
    }

    private void hang() {
        ScriptedController controller = randomController();
        if (!paused.contains(controller.id)) {
            paused.add(controller.id);
            controller.process.pause();
        }
    }

    private void resumeAll() {
        paused.forEach(each -> world.controller(each).process.resume());
        paused.clear();
    }

    private void restart() {
        int id = randomController().id;
        paused.remove(id);
        world.kill(id);
        world.runForMs(random.nextInt(300));
        long endOffset = world.log.endOffset();
        commands.serve(world.start(id, random.oneIn(3) ? endOffset : random.nextInt((int) endOffset)));
    }

    /** Makes a controller report an outdated active controller. */
    private void reportOutdatedLeader() {
        ScriptedController controller = randomController();
        if (!controller.isActive)
            controller.setReportedActive(ScriptedController.activeController(1 + random.nextInt(3),
                    random.nextInt(world.log.image().epoch() + 1)));
    }

    private PullResponse damaged(PullResponse response) {
        if (world.deltas.size() > deltasAtDamage)
            damagedInARow = 0;
        if (!random.oneIn(5) || damagedInARow == MetadataPuller.MAX_MALFORMED_RESPONSES - 1)
            return response;
        damagedInARow++;
        deltasAtDamage = world.deltas.size();
        PullResponse.Builder changed = response.toBuilder();
        if (changed.hasSnapshot())
            changed.getSnapshotBuilder().setBytes(truncated(changed.getSnapshot().getBytes()));
        for (CommittedEntry.Builder each : changed.getEntriesBuilderList())
            each.setBatch(
                    each.getBatch().isEmpty() ? ByteString.EMPTY : ByteString.copyFromUtf8("damaged"));
        return changed.build();
    }

    private static ByteString truncated(ByteString bytes) {
        return bytes.substring(0, bytes.size() / 2);
    }

    private void heal() {
        resumeAll();
        world.calls.maxDelayMs = 2;
        world.calls.lostOneIn = Integer.MAX_VALUE;
        world.calls.doubledOneIn = Integer.MAX_VALUE;
        for (ScriptedController each : world.controllers.values()) {
            each.tampering = response -> response;
            world.calls.cut(each.id, false);
        }
        world.lead(1 + random.nextInt(3));
    }

    /** The number of events of each kind. */
    Map<String, Integer> happened() {
        Map<String, Integer> happened = commands.happened();
        for (ClusterDelta each : world.deltas)
            happened.merge(each.after().endOffset() - each.before().endOffset() > 1 ? "snapshot" : "entry", 1,
                    Integer::sum);
        happened.put("controller found", found.size());
        return happened;
    }
}
