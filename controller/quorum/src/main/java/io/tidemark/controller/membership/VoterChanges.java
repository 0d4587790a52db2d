package io.tidemark.controller.membership;

import com.google.protobuf.Message;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.identity.VoterMessages;
import io.tidemark.controller.membership.QuorumMembers.Change;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes voters at run time (KIP-853), one at a time. Raft's configuration changes first, and the image's
 * record follows ({@link VoterRegistrar}). An interruption in between needs no repair, since the record is derived from
 * the configuration. Belongs to the controller's shard.
 */
public final class VoterChanges {
    /** How long the response to a removal may take, in milliseconds; a request to add a voter has its own timeout. */
    static final int REMOVAL_MS = 10_000;

    /** The longest timeout of a request, in milliseconds. */
    static final int MAX_WAIT_MS = 600_000;

    private static final int MAX_PORT = 65_535;

    /** Sends a hello to a node, which identifies itself before it becomes a voter. */
    @FunctionalInterface
    public interface HelloSender {
        /**
         * Sends the hello.
         *
         * @param callback called once with the outcome, after this method returned
         */
        void hello(Voter voter, Consumer<Outcome<Message>> callback);
    }

    private static final Logger LOG = LoggerFactory.getLogger(VoterChanges.class);

    private final int nodeId;
    private final Shard shard;
    private final QuorumController controller;
    private final MetadataQuorum quorum;
    private final QuorumMembers members;
    private final VoterRegistrar registrar;
    private final HelloSender helloSender;
    private boolean inProgress;

    /**
     * Creates the service of one controller.
     *
     * @param nodeId the id of this controller
     */
    public VoterChanges(int nodeId, Shard shard, QuorumController controller, MetadataQuorum quorum,
            QuorumMembers members, VoterRegistrar registrar, HelloSender helloSender) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.controller = controller;
        this.quorum = quorum;
        this.members = members;
        this.registrar = registrar;
        this.helloSender = helloSender;
    }

    // ---- adding

    /**
     * Handles AddRaftVoter. Responds once the new voter's record is committed, whatever {@code ackWhenCommitted} is.
     */
    public void add(CallerConnection connection, AddRaftVoterRequestData request,
            Consumer<Outcome<AddRaftVoterResponseData>> callback) {
        shard.requireOwner(this);
        VoterChange change = VoterChange.of(callback, (error, why) -> new AddRaftVoterResponseData()
                .setErrorCode(error.code()).setErrorMessage(why));
        if (!mayBegin(change, request.clusterId()))
            return;
        ClusterImage image = controller.committed();
        if (image.quorum().voter(request.voterId()) != null) {
            change.answer(Errors.DUPLICATE_VOTER, "Node " + request.voterId() + " is already a voter.");
            return;
        }
        Voter voter = voter(request);
        if (voter == null) {
            change.answer(Errors.INVALID_REQUEST,
                    "A voter needs a node id, a directory id, and the host and port of its controller listener.");
            return;
        }
        begin(change, request.timeoutMs());
        helloSender.hello(voter, reply -> onHello(voter, request.voterDirectoryId(), reply, change));
    }

    private static @Nullable Voter voter(AddRaftVoterRequestData request) {
        if (request.voterId() < 0 || request.voterDirectoryId().equals(Uuid.ZERO_UUID)
                || request.listeners().isEmpty())
            return null;
        AddRaftVoterRequestData.Listener listener = request.listeners().iterator().next();
        return listener.host().isEmpty() || listener.port() < 1 || listener.port() > MAX_PORT ? null
                : new Voter(request.voterId(), listener.host(), listener.port());
    }

    /**
     * A node that does not respond, or has another identity than the request, is never added to raft's configuration.
     */
    private void onHello(Voter voter, Uuid directoryId, Outcome<Message> reply, VoterChange change) {
        if (!(reply instanceof Outcome.Answered<Message>(HelloResponse hello))) {
            end(change, Errors.REQUEST_TIMED_OUT, "The new voter " + voter + " is not responding.");
            return;
        }
        Uuid found = DirectoryIds.toUuid(hello.getDirectoryId());
        if (hello.getNodeId() != voter.nodeId() || !found.equals(directoryId)) {
            end(change, Errors.INVALID_REQUEST,
                    "At %s there is node %d with the metadata directory %s, not %s."
                            .formatted(voter, hello.getNodeId(), found, directoryId));
            return;
        }
        if (change.isCompleted()) {
            inProgress = false;
            return;
        }
        registrar.onChange();
        Voter name = VoterMessages.toVoter(hello.getRaftName()).orElse(voter);
        members.add(name, outcome -> onChanged("added: " + voter, outcome, change));
    }

    // ---- removing

    /**
     * Handles RemoveRaftVoter. Responds once the removal is committed. An active controller that is to be removed
     * resigns first.
     */
    public void remove(CallerConnection connection, RemoveRaftVoterRequestData request,
            Consumer<Outcome<RemoveRaftVoterResponseData>> callback) {
        shard.requireOwner(this);
        VoterChange change = VoterChange.of(callback, (error, why) -> new RemoveRaftVoterResponseData()
                .setErrorCode(error.code()).setErrorMessage(why));
        if (!mayBegin(change, request.clusterId()))
            return;
        Uuid known = DirectoryIds.knownTo(controller.committed(), request.voterId());
        if (!known.equals(request.voterDirectoryId())) {
            change.answer(Errors.VOTER_NOT_FOUND, "There is no voter %d with the metadata directory %s."
                    .formatted(request.voterId(), request.voterDirectoryId()));
            return;
        }
        begin(change, REMOVAL_MS);
        members.voters(voters -> remove(request.voterId(), voters, change));
    }

    private void remove(int voterId, List<Voter> voters, VoterChange change) {
        Voter voter = voters.stream().filter(each -> each.nodeId() == voterId).findFirst().orElse(null);
        if (voter == null) {
            end(change, Errors.VOTER_NOT_FOUND, "Node " + voterId + " is not a voter.");
        } else if (voters.size() == 1) {
            end(change, Errors.INVALID_REQUEST,
                    "Voter " + voterId + " is the only one, and cannot be removed.");
        } else if (voterId == nodeId) {
            handOver(change);
        } else {
            registrar.onChange();
            members.remove(voter, outcome -> onChanged("removed: " + voter, outcome, change));
        }
    }

    /** The client sends the request again to the next active controller, which can remove this node. */
    private void handOver(VoterChange change) {
        inProgress = false;
        if (controller.isActive())
            quorum.resign(controller.leader().epoch(), "it is being removed from the voters");
        change.notActive();
    }

    // ---- both

    private boolean mayBegin(VoterChange change, @Nullable String clusterId) {
        if (!controller.isActive()) {
            change.notActive();
            return false;
        }
        String ours = controller.committed().clusterId();
        if (clusterId != null && !clusterId.equals(ours)) {
            change.answer(Errors.INCONSISTENT_CLUSTER_ID, "This is cluster " + ours + ".");
            return false;
        }
        if (inProgress) {
            change.answer(Errors.REQUEST_TIMED_OUT, "Another voter change is in progress.");
            return false;
        }
        return true;
    }

    private void begin(VoterChange change, int timeoutMs) {
        inProgress = true;
        change.startTimeout(shard, Math.clamp(timeoutMs, 1, MAX_WAIT_MS));
    }

    private void end(VoterChange change, Errors error, @Nullable String why) {
        inProgress = false;
        change.answer(error, why);
    }

    /** Handles the end of raft's change. The image is updated before the response is sent. */
    private void onChanged(String what, Change outcome, VoterChange change) {
        LOG.info("A voter is being {}: {}", what, outcome);
        registrar.onChange();
        registrar.reconcile(() -> {
            inProgress = false;
            if (!controller.isActive())
                change.unknown();
            else if (outcome instanceof Change.Failed failed)
                change.answer(Errors.REQUEST_TIMED_OUT, failed.why());
            else
                change.answer(Errors.NONE, null);
        });
    }
}
