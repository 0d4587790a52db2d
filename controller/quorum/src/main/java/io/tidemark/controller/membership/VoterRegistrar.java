package io.tidemark.controller.membership;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.identity.KnownControllers.ControllerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the voters in the image in line with raft's configuration while this node is the active controller: on request,
 * and periodically, since a voter's directory id becomes known only when the voter is reached. Belongs to the
 * controller's shard.
 */
public final class VoterRegistrar implements ControllerActivationListener {
    /** The interval between two checks while the image lacks a voter, in milliseconds. */
    static final int CHECK_INTERVAL_MS = 1_000;

    /** The interval between two checks while it lacks none, in milliseconds. */
    static final int IDLE_CHECK_INTERVAL_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(VoterRegistrar.class);

    private final Shard shard;
    private final QuorumController controller;
    private final QuorumMembers members;
    private final VoterRecords records;
    private final IntFunction<Optional<ControllerInfo>> known;
    private final List<Runnable> waiting = new ArrayList<>();
    private Shard.Timer next = () -> {};
    private boolean reading;

    /** Counts the starts and ends of changes of raft's configuration by this node. */
    private long changes;

    /**
     * Creates the registrar of one controller.
     *
     * @param known returns what a node has reported about itself, by its id, where that is known; this node's included
     */
    public VoterRegistrar(Shard shard, QuorumController controller, QuorumMembers members,
            VoterRecords records, IntFunction<Optional<ControllerInfo>> known) {
        this.shard = shard;
        this.controller = controller;
        this.members = members;
        this.records = records;
        this.known = known;
    }

    @Override
    public void onActive(int epoch, ClusterImage image) {
        shard.requireOwner(this);
        reconcile();
    }

    @Override
    public void onInactive(int epoch) {
        shard.requireOwner(this);
        next.cancel();
        completeWaiting();
    }

    /**
     * Checks now.
     *
     * @param callback runs when the image agrees with raft's configuration, or this node is no longer active
     */
    void reconcile(Runnable callback) {
        waiting.add(callback);
        reconcile();
    }

    /** Invalidates the voters that were read before, since raft's configuration is changing or has changed. */
    void onChange() {
        changes++;
    }

    /** Checks now, such as when a voter has advertised another address. */
    public void reconcile() {
        next.cancel();
        if (!controller.isActive()) {
            completeWaiting();
            return;
        }
        next = shard.schedule(CHECK_INTERVAL_MS, this::reconcile);
        if (reading)
            return;
        reading = true;
        long seenAt = changes;
        members.voters(voters -> {
            reading = false;
            if (seenAt != changes)
                reconcile();
            else if (!voters.isEmpty())
                register(voters);
        });
    }

    private void scheduleNextCheck() {
        next.cancel();
        next = shard.schedule(IDLE_CHECK_INTERVAL_MS, this::reconcile);
    }

    /** Most checks find no difference, and submit no command. */
    private void register(List<Voter> voters) {
        ClusterImage image = controller.committed();
        if (records.missing(image, voters, known).isEmpty()) {
            if (voters.stream().allMatch(each -> image.quorum().voter(each.nodeId()) != null))
                scheduleNextCheck();
            completeWaiting();
            return;
        }
        controller.submit(new Registration(voters, changes), (Consumer<Outcome<Integer>>) outcome -> {
            if (outcome instanceof Outcome.Answered<Integer>)
                reconcile();
            else
                LOG.debug("Failed to register the voters: {}", outcome);
        });
    }

    private void completeWaiting() {
        List<Runnable> callbacks = new ArrayList<>(waiting);
        waiting.clear();
        callbacks.forEach(Runnable::run);
    }

    /** Decides on the newest image, since an earlier command may concern the same voter. */
    private final class Registration implements ControllerCommand<Integer> {
        private final List<Voter> voters;
        private final long seenAt;

        Registration(List<Voter> voters, long seenAt) {
            this.voters = voters;
            this.seenAt = seenAt;
        }

        @Override
        public ControllerResult<Integer> decide(ClusterImage image, DecisionContext context) {
            List<MetadataRecord> missing = seenAt == changes ? records.missing(image, voters, known)
                    : List.of();
            return new ControllerResult<>(missing, missing.size());
        }
    }
}
