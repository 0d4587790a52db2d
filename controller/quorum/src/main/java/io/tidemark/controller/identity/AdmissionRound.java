package io.tidemark.controller.identity;

import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.client.ReportedVoters;
import io.tidemark.controller.identity.Admission.Verdict;
import io.tidemark.controller.rpc.Handshake;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends hellos to the other voters, round after round, until {@link Admission} has a verdict. The responses of a round
 * are discarded at its end. Confined to the controller's shard.
 */
public final class AdmissionRound {
    /** The timeout of a voter's response, and the pause before the next round. */
    static final int ROUND_MS = 250;

    /** The number of rounds between two log lines about missing responses. */
    private static final int ROUNDS_PER_LINE = 40;

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionRound.class);

    private final Shard shard;
    private final ControllerCalls calls;
    private final Handshake handshake;
    private final ControllerIdentity self;
    private final Set<Integer> voters;
    private final ReportedVoters helloVoters;
    private final Consumer<Verdict> callback;
    private final Map<Integer, HelloResponse> answers = new HashMap<>();
    private final Map<Integer, String> errors = new TreeMap<>();
    private int pendingResponses;
    private int rounds;
    private boolean needsAllToForm;

    /**
     * Creates a series of rounds.
     *
     * @param voters the voters of this node's file, including itself
     * @param helloVoters receives the voters that the others name, which are queried from then on
     * @param callback receives the verdict, once; never {@link Verdict.Unknown}
     */
    public AdmissionRound(Shard shard, ControllerCalls calls, Handshake handshake, ControllerIdentity self,
            Set<Integer> voters, ReportedVoters helloVoters, Consumer<Verdict> callback) {
        this.shard = shard;
        this.calls = calls;
        this.handshake = handshake;
        this.self = self;
        this.voters = new TreeSet<>(voters);
        this.helloVoters = helloVoters;
        this.callback = callback;
    }

    /**
     * Forms a cluster only if all voters have none. Where nodes get empty disks without an operator, a majority of
     * them could otherwise form a second cluster while the one with the log is away.
     */
    public void requireAllToForm() {
        needsAllToForm = true;
    }

    /** Starts a round. */
    public void begin() {
        shard.requireOwner(this);
        answers.clear();
        errors.clear();
        rounds++;
        Set<Integer> others = new TreeSet<>(voters);
        others.addAll(helloVoters.addresses().keySet());
        others.remove(self.nodeId());
        pendingResponses = others.size();
        for (int voter : others) {
            int round = rounds;
            calls.call(voter, handshake.hello(), ROUND_MS, outcome -> onOutcome(round, voter, outcome));
        }
        if (pendingResponses == 0)
            evaluate();
    }

    private void onOutcome(int round, int voter, Outcome<Message> outcome) {
        if (round != rounds)
            return;
        if (outcome instanceof Outcome.Answered<Message>(HelloResponse response)) {
            answers.put(voter, response);
            helloVoters.update(response);
        } else if (outcome instanceof Outcome.NotDone<Message> notSent)
            errors.put(voter, notSent.reason());
        pendingResponses--;
        if (pendingResponses == 0)
            evaluate();
    }

    private void evaluate() {
        Verdict verdict = Admission.decide(self, voters, answers);
        boolean isPremature = needsAllToForm && verdict instanceof Verdict.FormCluster
                && answers.size() + 1 < voters.size();
        if (!(verdict instanceof Verdict.Unknown) && !isPremature) {
            callback.accept(verdict);
            return;
        }
        if (rounds % ROUNDS_PER_LINE == 1)
            LOG.info(
                    "This controller has no metadata log yet, and is contacting the other voters before it"
                            + " joins the quorum; configured: {}, discovered: {}, responded: {}; errors: {}{}",
                    voters, helloVoters.addresses().keySet(), answers.keySet(), errors,
                    rounds == 1 ? "" : ". " + QuorumRecovery.ADVICE);
        shard.schedule(ROUND_MS, this::begin);
    }
}
