package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.disk.BallastDisk;
import io.tidemark.common.peer.Allowance;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.Await;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Runs complete controllers in one process, each with its own port and directory. */
final class ControllersInProcess {
    private static final int MAX_CONTROLLERS = 4;

    private final Path root;
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final List<Voter> voters = new ArrayList<>();
    private final Map<Integer, ControllerNode> running = new ConcurrentSkipListMap<>();
    private final ControllerCaller caller = new ControllerCaller();
    private final StopRequest stop = new StopRequest();
    private final List<CompletableFuture<ControllerNode>> starts = new ArrayList<>();
    private String settings = "";

    /** Reserves the ports; no controller is started yet. */
    ControllersInProcess(Path root) throws IOException {
        this.root = root;
        List<ServerSocket> sockets = new ArrayList<>();
        for (int i = 0; i < MAX_CONTROLLERS; i++) sockets.add(new ServerSocket(0));
        for (ServerSocket socket : sockets) {
            voters.add(new Voter(voters.size() + 1, "127.0.0.1", socket.getLocalPort()));
            socket.close();
        }
        voters.forEach(caller::addVoter);
    }

    /** Stops all controllers and requires that no invariant was broken. */
    void stopAll() throws Exception {
        stop.trigger();
        starts.forEach(each -> each.handle((_, _) -> true).join());
        for (int id : List.copyOf(running.keySet())) stop(id);
        caller.close();
        faults.assertNothingBroken();
    }

    private NodeConfig config(int id, int voterCount) throws Exception {
        return config(id,
                "controller.quorum.voters=" + voters.subList(0, voterCount).stream().map(Voter::toString)
                        .collect(Collectors.joining(",")));
    }

    private NodeConfig config(int id, String quorum) throws Exception {
        Path directory = root.resolve("node-" + id);
        Files.createDirectories(directory);
        Path file = directory.resolve("server.properties");
        Files.writeString(file, """
                process.roles=controller
                node.id=%d
                %s
                listeners=CONTROLLER://127.0.0.1:%d
                log.dirs=%s
                %s
                """.formatted(id, quorum, voters.get(id - 1).port(), directory.resolve("data"), settings));
        return new ConfigLoader(OsDisk.INSTANCE, root).load(file).config();
    }

    /** Starts a node whose file names the given number of voters; the future completes when it has started. */
    CompletableFuture<ControllerNode> start(int id, int voterCount) throws Exception {
        return start(id, config(id, voterCount));
    }

    /** Adds lines to the files of the nodes that start from now on; they replace earlier lines with their keys. */
    void set(String lines) {
        settings = lines;
    }

    /** Gives a node a port that no node has had, from its next start on. */
    void move(int id) throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            move(id, socket.getLocalPort());
        }
    }

    /** Gives a node a port, from its next start on. */
    void move(int id, int port) {
        voters.set(id - 1, new Voter(id, "127.0.0.1", port));
        caller.addVoter(voter(id));
    }

    /** Starts a node whose file names these voters. */
    CompletableFuture<ControllerNode> startWith(int id, List<Voter> named) throws Exception {
        return start(id, config(id, "controller.quorum.voters="
                + named.stream().map(Voter::toString).collect(Collectors.joining(","))));
    }

    /** Starts a node whose file names these bootstrap servers. */
    CompletableFuture<ControllerNode> startBy(int id, List<Voter> servers) throws Exception {
        return start(id, config(id, "controller.quorum.bootstrap.servers=" + servers.stream()
                .map(each -> each.host() + ":" + each.port()).collect(Collectors.joining(","))));
    }

    private CompletableFuture<ControllerNode> start(int id, NodeConfig config) {
        starts.add(CompletableFuture.supplyAsync(() -> {
            try {
                return ControllerNode.start(config,
                        new ControllerNode.Environment(new BallastDisk(OsDisk.INSTANCE),
                                SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults, stop,
                                new PeerNetwork(SystemClock.INSTANCE),
                                new Allowance(SystemClock.INSTANCE, () -> 0), ByteString::empty));
            } catch (Exception e) {
                throw new CompletionException(e);
            }
        }, task -> Thread.ofPlatform().start(task)).thenApply(node -> {
            running.put(id, node);
            return node;
        }));
        return starts.getLast();
    }

    void startAll(int voterCount) throws Exception {
        List<CompletableFuture<ControllerNode>> starting = new ArrayList<>();
        for (int id = 1; id <= voterCount; id++) starting.add(start(id, voterCount));
        for (CompletableFuture<ControllerNode> each : starting) each.get(20, TimeUnit.SECONDS);
    }

    void stop(int id) {
        ControllerNode stopped = running.remove(id);
        if (stopped != null)
            stopped.close();
    }

    void wipe(int id) throws IOException {
        try (Stream<Path> files = Files.walk(logDirectory(id))) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
        }
    }

    /** Sends a request to the active controller. */
    <R extends ApiMessage> R send(ApiMessage request, Class<R> type) throws Exception {
        return send(ApiKeys.forId(request.apiKey()).latestVersion(), request, type);
    }

    /** Sends a request in the given version to the active controller. */
    <R extends ApiMessage> R send(short version, ApiMessage request, Class<R> type) throws Exception {
        AtomicReference<R> answer = new AtomicReference<>();
        Await.until("somebody answers " + request, () -> {
            for (int id : List.copyOf(running.keySet())) {
                R response = response(id, version, request, type);
                if (response != null) {
                    answer.set(response);
                    return true;
                }
            }
            return false;
        });
        return answer.get();
    }

    private <R extends ApiMessage> @Nullable R response(int id, short version, ApiMessage request,
            Class<R> type) {
        try {
            return caller.send(id, version, request, type);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Nullable
    HelloResponse hello(int id) {
        try {
            return caller.hello(id);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** The quorum as the active controller describes it. */
    PartitionData quorum() throws Exception {
        return quorum(ApiKeys.DESCRIBE_QUORUM.latestVersion());
    }

    /** The quorum as the active controller describes it in the given version. */
    PartitionData quorum(short version) throws Exception {
        return describe(version).topics().getFirst().partitions().getFirst();
    }

    /** The voters with the addresses that the metadata has for them. */
    List<Voter> registeredVoters() throws Exception {
        return describe(ApiKeys.DESCRIBE_QUORUM.latestVersion()).nodes().stream()
                .flatMap(node -> node.listeners().stream()
                        .map(each -> new Voter(node.nodeId(), each.host(), each.port())))
                .toList();
    }

    private DescribeQuorumResponseData describe(short version) throws Exception {
        DescribeQuorumRequestData request = new DescribeQuorumRequestData().setTopics(List.of(
                new DescribeQuorumRequestData.TopicData().setTopicName("__cluster_metadata")
                        .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData()))));
        DescribeQuorumResponseData response = send(version, request, DescribeQuorumResponseData.class);
        assertThat(response.errorCode()).isZero();
        return response;
    }

    Voter voter(int id) {
        return voters.get(id - 1);
    }

    /** The directory of a node's metadata log. */
    Path logDirectory(int id) {
        return root.resolve("node-" + id).resolve("data").resolve(SegmentLogStorage.DIRECTORY_NAME);
    }
}
