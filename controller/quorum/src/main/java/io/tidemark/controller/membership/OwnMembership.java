package io.tidemark.controller.membership;

import io.tidemark.common.config.Voter;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.identity.IdentityRefused;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a starting controller until it has its place in the quorum. With {@code controller.quorum.auto.join.enable}
 * it sends the requests that an operator would: to remove the vote of this node's former disk, and to add this one.
 * The other voters must commit both, so a node without a log never stands in for the voter that it was.
 *
 * <p>Each step is decided from a new description of the quorum, so any of them may fail or be repeated. Once the goal
 * is reached nothing more is sent: an operator can remove a running voter. Confined to the controller's shard.
 */
public final class OwnMembership {
    /** The pause before each step. */
    static final int STEP_MS = 200;
    /** How long a request to add this voter may take, which includes copying the metadata. */
    public static final int ADD_TIMEOUT_MS = 10_000;

    private static final int STEPS_PER_LINE = 50;
    private static final long UNKNOWN = -1;
    private static final Logger LOG = LoggerFactory.getLogger(OwnMembership.class);

    /**
     * This controller.
     *
     * @param clusterId that of its directories, which the quorum must have; null if they are new
     * @param silenceMs for how long the voter of another disk must not respond before it is removed
     */
    public record Applicant(Voter address, String listenerName, Uuid directoryId, @Nullable String clusterId,
            boolean autoJoins, long silenceMs) {}

    /** When the active controller of an epoch last had a response from the voter of another disk. */
    private record LastContact(int epoch, Uuid directoryId, long timestamp) {}

    private final Shard shard;
    private final ActiveControllerCalls calls;
    private final Applicant self;
    private final Supplier<ClusterImage> committed;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private boolean isOnlyVacating;
    private @Nullable LastContact lastContact;
    private long targetOffset = UNKNOWN;
    private int steps;
    private volatile String waitsFor = "The controller has not reached the active controller yet.";

    /** @param committed returns this controller's newest metadata */
    public OwnMembership(Shard shard, ActiveControllerCalls calls, Applicant self,
            Supplier<ClusterImage> committed) {
        this.shard = shard;
        this.calls = calls;
        this.self = self;
        this.committed = committed;
    }

    /**
     * Only removes the voter of another disk, for a controller whose raft node must not start before. Any thread.
     *
     * @return fails with a sentence for the operator if that voter must stay
     */
    public CompletableFuture<Void> vacate() {
        isOnlyVacating = true;
        begin();
        return done;
    }

    /** Starts the steps. Any thread. */
    public void begin() {
        shard.execute(() -> shard.schedule(STEP_MS, this::step));
    }

    /** Returns what this controller still waits for, as a sentence; empty once it has its place. Any thread. */
    public Optional<String> notReadyBecause() {
        return done.state() == Future.State.SUCCESS ? Optional.empty() : Optional.of(waitsFor);
    }

    /** Ends the steps, such as when this controller has become active. */
    public void complete() {
        done.complete(null);
        calls.close();
    }

    private void step() {
        send(QuorumDescription.request(), DescribeQuorumResponseData.class,
                response -> onQuorum(response.topics().getFirst().partitions().getFirst()));
    }

    private void onQuorum(DescribeQuorumResponseData.PartitionData quorum) {
        ReplicaState voter = quorum.currentVoters().stream()
                .filter(each -> each.replicaId() == self.address().nodeId()).findFirst().orElse(null);
        if (voter != null && isOfAnotherDisk(voter))
            replace(new LastContact(quorum.leaderEpoch(), voter.replicaDirectoryId(),
                    voter.lastFetchTimestamp()));
        else if (isOnlyVacating || (voter == null && !self.autoJoins()))
            complete();
        else if (voter == null)
            add();
        else
            catchUp(quorum.highWatermark());
    }

    private boolean isOfAnotherDisk(ReplicaState voter) {
        return !voter.replicaDirectoryId().equals(Uuid.ZERO_UUID)
                && !voter.replicaDirectoryId().equals(self.directoryId());
    }

    private void replace(LastContact now) {
        LastContact before = lastContact;
        lastContact = now;
        waitsFor = "The quorum knows controller %d by another metadata directory, %s."
                .formatted(self.address().nodeId(), now.directoryId());
        if (!self.autoJoins())
            retry(waitsFor);
        else if (now.equals(before))
            remove(now.directoryId());
        else if (before != null && before.epoch() == now.epoch())
            fail(waitsFor + " That controller is running: stop it, or give this one a node.id of its own.");
        else
            shard.schedule(self.silenceMs(), this::step);
    }

    private void remove(Uuid directoryId) {
        LOG.warn("Removing the vote of this node's former metadata directory {}, since {} is set",
                directoryId,
                QuorumKeys.CONTROLLER_QUORUM_AUTO_JOIN_ENABLE.name());
        lastContact = null;
        send(new RemoveRaftVoterRequestData().setClusterId(self.clusterId())
                .setVoterId(self.address().nodeId())
                .setVoterDirectoryId(directoryId), RemoveRaftVoterResponseData.class,
                response -> onChanged(response.errorCode(), response.errorMessage()));
    }

    private void add() {
        waitsFor = "The controller is joining the voters.";
        AddRaftVoterRequestData request = new AddRaftVoterRequestData().setClusterId(self.clusterId())
                .setVoterId(self.address().nodeId()).setVoterDirectoryId(self.directoryId())
                .setTimeoutMs(ADD_TIMEOUT_MS);
        request.listeners().add(new AddRaftVoterRequestData.Listener().setName(self.listenerName())
                .setHost(self.address().host()).setPort(self.address().port()));
        send(request, AddRaftVoterResponseData.class,
                response -> onChanged(response.errorCode(), response.errorMessage()));
    }

    private void onChanged(short errorCode, @Nullable String message) {
        switch (Errors.forCode(errorCode)) {
            case NONE -> step();
            case INCONSISTENT_CLUSTER_ID ->
                fail(("This node's directories belong to cluster %s, and its controllers"
                        + " to another: correct their addresses, or log.dirs.").formatted(self.clusterId()));
            default -> retry("Failed to change the voters: " + message);
        }
    }

    /** The target does not move, since a follower of a busy quorum is always a little behind. */
    private void catchUp(long highWatermark) {
        if (targetOffset == UNKNOWN)
            targetOffset = highWatermark;
        ClusterImage image = committed.get();
        if (image.endOffset() >= targetOffset
                && DirectoryIds.knownTo(image, self.address().nodeId()).equals(self.directoryId()))
            complete();
        else
            retry("The controller is catching up with the metadata log.");
    }

    private <R extends ApiMessage> void send(ApiMessage request, Class<R> type, Consumer<R> onResponse) {
        if (done.isDone())
            return;
        calls.send(request, type, outcome -> {
            if (outcome instanceof Outcome.Answered<R>(R response))
                onResponse.accept(response);
            else
                retry("The controller has not reached the active controller yet, which needs a majority of the voters. "
                        + "Those with empty disks do not count. " + QuorumRecovery.ADVICE);
        });
    }

    private void retry(String why) {
        waitsFor = why;
        if (++steps % STEPS_PER_LINE == 0)
            LOG.info("Not ready: {}", why);
        shard.schedule(STEP_MS, this::step);
    }

    private void fail(String why) {
        LOG.error("Failed to join the voters: {}", why);
        waitsFor = why;
        done.completeExceptionally(new IdentityRefused(why));
        calls.close();
    }
}
