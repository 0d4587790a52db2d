package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the active controller: sends hellos to all voters in parallel, round after round, until it is stopped. A voter
 * whose response is outstanding is skipped. Confined to the shard of its channel.
 */
final class ActiveControllerSearch {
    /** The pause between the first rounds of a search, in milliseconds; a random part of up to half of it is added. */
    static final int ROUND_MS = 20;

    /** The number of rounds with the short pause; together they take longer than an election. */
    static final int QUICK_ROUNDS = 80;

    /** The maximum pause between later rounds, in milliseconds. */
    static final int MAX_ROUND_MS = 500;

    /** How long to wait for a voter's response, in milliseconds. */
    static final int ANSWER_TIMEOUT_MS = 400;

    /** The number of rounds between two log lines; the first one comes before a registration times out. */
    private static final int ROUNDS_PER_LINE = 2 * QUICK_ROUNDS;

    private static final Logger LOG = LoggerFactory.getLogger(ActiveControllerSearch.class);

    /** Identifies the node to the voters, and handles their responses. */
    interface VoterHandshake {
        /** Returns the request that identifies the node. */
        HelloRequest hello();

        /**
         * Called when a voter has accepted this node, with the voters that it knows; runs before the search evaluates
         * which controller the response names as active.
         */
        void onAnswered(HelloResponse response);

        /**
         * Called when a voter has refused this node.
         *
         * @param refusing how many voters refuse it
         * @param voters how many voters there are
         * @param refusal the reason that the last one gave
         */
        void onRefused(int refusing, int voters, String refusal);
    }

    private final Shard shard;
    private final ControllerCalls calls;
    private final Randomness randomness;
    private final VoterHandshake handshake;
    private final BiConsumer<Integer, HelloResponse> onAnswer;
    private final Backoff backoff;
    private final Set<Integer> pending = new LinkedHashSet<>();
    private final TreeMap<Integer, String> refusals = new TreeMap<>();
    private Set<Integer> voters = Set.of();
    private List<Integer> servers = List.of();
    private Shard.Timer nextRound = () -> {};
    private boolean searching;
    private int rounds;
    private String lastError = "no controller has been contacted yet";

    ActiveControllerSearch(Shard shard, ControllerCalls calls, Randomness randomness,
            VoterHandshake handshake, BiConsumer<Integer, HelloResponse> onAnswer) {
        this.shard = shard;
        this.calls = calls;
        this.randomness = randomness;
        this.handshake = handshake;
        this.onAnswer = onAnswer;
        backoff = new Backoff(randomness, 2 * ROUND_MS, MAX_ROUND_MS);
    }

    void voters(Set<Integer> nodeIds) {
        voters = new TreeSet<>(nodeIds);
        refusals.keySet().retainAll(voters);
    }

    /** Sets the numbers of the bootstrap servers, which a long search asks as well: all voters may have moved. */
    void bootstrapServers(List<Integer> numbers) {
        servers = List.copyOf(numbers);
    }

    /** Starts a search, with short pauses at first; does nothing if one is in progress. */
    void begin() {
        if (searching)
            return;
        searching = true;
        rounds = 0;
        backoff.reset();
        round();
    }

    /** Stops the search. Responses that are outstanding are still processed. */
    void end() {
        searching = false;
        nextRound.cancel();
    }

    private void round() {
        if (!searching)
            return;
        HelloRequest hello = handshake.hello();
        for (int voter : voters) {
            if (pending.add(voter))
                calls.call(voter, hello, ANSWER_TIMEOUT_MS, outcome -> onOutcome(voter, outcome));
        }
        if (rounds >= QUICK_ROUNDS)
            servers.forEach(server -> askForVoters(server, hello));
        if (++rounds % ROUNDS_PER_LINE == 0)
            LOG.info("Still no active controller, which needs a majority of the voters; {}. {}", lastError,
                    QuorumRecovery.ADVICE);
        int pauseMs = rounds <= QUICK_ROUNDS ? ROUND_MS + randomness.nextInt(ROUND_MS / 2) : backoff.nextMs();
        nextRound = shard.schedule(pauseMs, this::round);
    }

    private void askForVoters(int server, HelloRequest hello) {
        if (pending.add(server))
            calls.call(server, hello, ANSWER_TIMEOUT_MS, outcome -> {
                pending.remove(server);
                if (outcome instanceof Outcome.Answered<Message>(HelloResponse response)) {
                    calls.disconnect(server);
                    handshake.onAnswered(response);
                }
            });
    }

    private void onOutcome(int voter, Outcome<Message> outcome) {
        pending.remove(voter);
        lastError = "controller " + voter + " says: " + describe(outcome);
        if (outcome instanceof Outcome.Answered<Message>(HelloResponse response)) {
            if (response.getStatus() == CallStatus.REFUSED)
                refused(voter, response.getRefusal());
            else {
                refusals.remove(voter);
                handshake.onAnswered(response);
                onAnswer.accept(voter, response);
            }
        }
    }

    private static String describe(Outcome<Message> outcome) {
        return switch (outcome) {
            case Outcome.Answered<Message>(HelloResponse response) when response
                    .getStatus() == CallStatus.REFUSED ->
                response.getRefusal();
            case Outcome.Answered<Message> _ -> "it is not active, and knows no active controller";
            case Outcome.NotDone<Message> notSent -> notSent.reason();
            case Outcome.Unknown<Message> lost -> lost.reason();
        };
    }

    /** The result of the last hello, for the operator. */
    String lastError() {
        return lastError;
    }

    private void refused(int voter, String refusal) {
        if (!voters.contains(voter))
            return;
        refusals.put(voter, refusal);
        handshake.onRefused(refusals.size(), voters.size(), refusal);
    }
}
