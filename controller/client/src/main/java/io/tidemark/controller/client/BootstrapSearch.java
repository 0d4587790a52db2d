package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.config.Voter;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the voters through the controllers that {@code controller.quorum.bootstrap.servers} names: the response of any
 * one that knows them is enough. Sends hellos to all servers, round after round. Their node ids are unknown, so the
 * calls use negative numbers, which no node has as its id. Confined to a shard.
 */
public final class BootstrapSearch {
    /** The timeout of a response, and the pause between two rounds, in milliseconds. */
    static final int ROUND_MS = 250;

    /** The number of rounds between two log lines. */
    private static final int ROUNDS_PER_LINE = 40;

    /** The cluster knows the controller that searches by another directory than its current one. */
    public static final class KnownByAnotherDirectory extends IllegalStateException {
        private static final long serialVersionUID = 1L;
        private final transient Uuid known;

        public KnownByAnotherDirectory(Uuid known) {
            super("known by the directory " + known);
            this.known = known;
        }

        /** The id of the directory that the cluster knows. */
        public Uuid known() {
            return known;
        }
    }

    private static final int FIRST_NUMBER = -2;
    private static final Logger LOG = LoggerFactory.getLogger(BootstrapSearch.class);

    private final Shard shard;
    private final ControllerCalls calls;
    private final List<InetSocketAddress> servers;
    private final Supplier<HelloRequest> hello;

    /** The node id of a searching controller that may form a cluster; -1 for other nodes. */
    private final int founder;

    private final CompletableFuture<List<Voter>> found = new CompletableFuture<>();
    private final Map<Integer, HelloResponse> answers = new HashMap<>();
    private final Rejections rejections;
    private Optional<String> rejected = Optional.empty();
    private int pendingResponses;
    private int rounds;

    private BootstrapSearch(Shard shard, ControllerCalls calls, List<InetSocketAddress> servers,
            Supplier<HelloRequest> hello, int founder, long timeoutMs) {
        this.shard = shard;
        this.calls = calls;
        this.servers = List.copyOf(servers);
        this.hello = hello;
        this.founder = founder;
        this.rejections = new Rejections(shard, servers.size(), timeoutMs);
    }

    /**
     * Creates the search of a node that accepts the voters from any response.
     *
     * @param timeoutMs see {@link Rejections}
     */
    public static BootstrapSearch of(Shard shard, ControllerCalls calls, List<InetSocketAddress> servers,
            Supplier<HelloRequest> hello, long timeoutMs) {
        return new BootstrapSearch(shard, calls, servers, hello, -1, timeoutMs);
    }

    /**
     * Creates the search of a controller without a metadata log. It accepts the voters of an existing cluster; or,
     * when all servers are controllers without a cluster and it is one of them, the servers are the voters of a new
     * one.
     */
    public static BootstrapSearch ofController(Shard shard, ControllerCalls calls,
            List<InetSocketAddress> servers,
            Supplier<HelloRequest> hello, int nodeId, long timeoutMs) {
        return new BootstrapSearch(shard, calls, servers, hello, nodeId, timeoutMs);
    }

    /** The numbers under which that many servers are called. */
    public static List<Integer> numbers(int servers) {
        return IntStream.range(0, servers).mapToObj(index -> FIRST_NUMBER - index).toList();
    }

    /** The address of the server with that number; null if there is none. */
    public static @Nullable InetSocketAddress address(List<InetSocketAddress> servers, int number) {
        int index = FIRST_NUMBER - number;
        return index >= 0 && index < servers.size() ? servers.get(index) : null;
    }

    /**
     * Starts the search.
     *
     * @return the voters, not empty; fails with a sentence when the servers reject this node. The caller can cancel
     *     the search by completing the future
     */
    public CompletableFuture<List<Voter>> begin() {
        shard.execute(this::round);
        return found;
    }

    private void round() {
        if (found.isDone())
            return;
        answers.clear();
        rounds++;
        pendingResponses = servers.size();
        for (int i = 0; i < servers.size(); i++) {
            int number = FIRST_NUMBER - i;
            int round = rounds;
            calls.call(number, hello.get(), ROUND_MS, outcome -> onOutcome(round, number, outcome));
        }
    }

    private void onOutcome(int round, int number, Outcome<Message> outcome) {
        if (round != rounds || found.isDone())
            return;
        if (outcome instanceof Outcome.Answered<Message>(HelloResponse response)) {
            answers.put(number, response);
            List<Voter> reportedVoters = reportedVoters(response);
            if (!reportedVoters.isEmpty())
                complete(reportedVoters);
        }
        Optional<String> reason = rejections.onOutcome(number, outcome);
        rejected = rejected.or(() -> reason);
        pendingResponses--;
        if (pendingResponses == 0)
            endOfRound();
    }

    private List<Voter> reportedVoters(HelloResponse response) {
        if (response.getStatus() != CallStatus.ANSWERED
                || (founder >= 0 && response.getClusterId().isEmpty()))
            return List.of();
        return response.getVotersList().stream()
                .map(each -> new Voter(each.getNodeId(), each.getHost(), each.getPort())).toList();
    }

    private void endOfRound() {
        List<Voter> founders = founders();
        Optional<Uuid> known = answers.values().stream().filter(_ -> founder >= 0)
                .map(each -> DirectoryIds.toUuid(each.getKnownDirectoryId()))
                .filter(each -> !each.equals(Uuid.ZERO_UUID)).findFirst();
        if (found.isDone())
            return;
        if (known.isPresent())
            found.completeExceptionally(new KnownByAnotherDirectory(known.get()));
        else if (rejected.isPresent())
            found.completeExceptionally(new IllegalStateException(rejected.get()));
        else if (!founders.isEmpty())
            complete(founders);
        else {
            if (rounds % ROUNDS_PER_LINE == 1)
                LOG.info(
                        "Discovering the controllers from {}; {} of {} have responded, and none knows the quorum"
                                + " yet; errors: {}",
                        servers.stream().map(each -> each.getHostString() + ":" + each.getPort())
                                .toList(),
                        answers.size(), servers.size(), rejections.errors());
            shard.schedule(ROUND_MS, this::round);
        }
    }

    /** All servers, if none of them has a cluster; otherwise none. */
    private List<Voter> founders() {
        if (founder < 0 || answers.size() < servers.size())
            return List.of();
        List<Voter> voters = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            HelloResponse answer = answers.get(FIRST_NUMBER - i);
            if (answer == null || answer.getStatus() != CallStatus.ANSWERED
                    || !answer.getClusterId().isEmpty())
                return List.of();
            voters.add(
                    new Voter(answer.getNodeId(), servers.get(i).getHostString(), servers.get(i).getPort()));
        }
        TreeSet<Integer> ids = new TreeSet<>(voters.stream().map(Voter::nodeId).toList());
        return ids.size() == voters.size() && ids.contains(founder) ? voters : List.of();
    }

    private void complete(List<Voter> voters) {
        found.complete(voters);
        for (int i = 0; i < servers.size(); i++)
            calls.disconnect(FIRST_NUMBER - i);
    }
}
