package io.tidemark.replication.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.metadata.IsrMember;
import io.tidemark.replication.metadata.IsrProposal;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.OneReplica.Proposed;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SimulatedScheduler;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/**
 * Three replicas of the product with {@code min.insync.replicas=2}, and a model of the controller. No message is sent
 * and no time passes except by an event of a worked example.
 */
final class ExampleCluster {
    private static final int MIN_INSYNC = 2;
    private static final int TIMEOUT_MS = 30_000;
    private static final int LAG_CHECK_MS = 250;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_STEPS = 100_000;
    private static final Pattern SEPARATOR = Pattern.compile(", | and ");

    private record Sent(int leader, Proposed proposed) {}

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final FailingFaultHandler faults = new FailingFaultHandler();

    /** Its clock stands still, so that it fences a broker only by an event. */
    private final ModelPartitionController controller = new ModelPartitionController(
            scheduler.shard("controller"), BrokerIds.of(1, 2, 3), MIN_INSYNC, () -> 0);
    private final List<ExampleBroker> brokers = new ArrayList<>();
    private final Queue<Sent> proposals = new ArrayDeque<>();
    private final Map<String, Consumer<Matcher>> events = new LinkedHashMap<>();
    private final Map<String, String> states = new HashMap<>();
    private final List<String> output = new ArrayList<>();

    ExampleCluster() {
        events.put("the cluster starts", _ -> start());
        events.put("(\\d+) ms pass", it -> pass(number(it, 1)));
        events.put("a producer writes ([a-z]) to broker (\\d)",
                it -> write(it.group(1), broker(number(it, 2))));
        events.put("a consumer reads from broker (\\d)", it -> read(broker(number(it, 1))));
        events.put("a client deletes the records below offset (\\d+) on broker (\\d)",
                it -> delete(number(it, 1), broker(number(it, 2))));
        events.put("brokers? (.+) fetch(?:es)?", it -> brokers(it.group(1)).forEach(this::fetch));
        events.put("brokers? (.+) receives? the metadata",
                it -> brokers(it.group(1)).forEach(each -> each.receive(controller.image())));
        events.put("the controller fences broker (\\d)", it -> controller.fence(number(it, 1)));
        events.put("the controller unfences broker (\\d)", it -> unfence(number(it, 1)));
        events.put("the controller answers the proposal", _ -> decide(false));
        events.put("the controller answers the proposal, and the answer is lost", _ -> decide(true));
    }

    /** Returns the messages that an event has caused, followed by the states that it has changed. */
    List<String> run(String event) {
        output.clear();
        apply(event);
        settle();
        faults.assertNothingBroken();
        ModelPartitionController.Image image = controller.image();
        PartitionRegistration now = image.partition();
        show("controller", "leader " + now.leader() + " in epoch " + now.leaderEpoch() + ", ISR " + now.isr()
                + (image.elr().isEmpty() ? "" : ", ELR " + image.elr()) + ", partition epoch "
                + now.partitionEpoch());
        brokers.forEach(each -> show("broker " + each.id, each.state()));
        return List.copyOf(output);
    }

    private void apply(String event) {
        for (Map.Entry<String, Consumer<Matcher>> each : events.entrySet()) {
            Matcher matcher = Pattern.compile(each.getKey()).matcher(event);
            if (matcher.matches()) {
                each.getValue().accept(matcher);
                return;
            }
        }
        throw new IllegalArgumentException("there is no such event among " + events.keySet());
    }

    private void show(String subject, String state) {
        if (!state.equals(states.put(subject, state)))
            output.add(subject + ": " + state);
    }

    private void settle() {
        scheduler.runForMs(0, MAX_STEPS);
    }

    private static int number(Matcher event, int group) {
        return Integer.parseInt(event.group(group));
    }

    private ExampleBroker broker(int id) {
        return brokers.get(id - 1);
    }

    /** @param ids such as "1, 2 and 3" */
    private List<ExampleBroker> brokers(String ids) {
        return SEPARATOR.splitAsStream(ids).map(id -> broker(Integer.parseInt(id)))
                .toList();
    }

    // ---- the controller and the time

    /** Brings the controller to where broker 1 leads with a full ISR, and starts the brokers there. */
    private void start() {
        List<IsrMember> all = new ArrayList<>();
        for (int id = 3; id >= 1; id--)
            all.addFirst(new IsrMember(id, controller.register(id, true)));
        all.forEach(each -> unfence(each.brokerId()));
        PartitionRegistration elected = controller.image().partition();
        controller.alter(1,
                new IsrProposal(OneReplica.id(), elected.leaderEpoch(), elected.partitionEpoch(), all));
        for (IsrMember each : all)
            brokers.add(new ExampleBroker(each.brokerId(), scheduler, faults,
                    (proposal, outcome) -> propose(each.brokerId(), new Proposed(proposal, outcome)),
                    controller));
        brokers.forEach(each -> each.receive(controller.image()));
    }

    private void unfence(int id) {
        ModelPartitionController.Image image = controller.image();
        controller.heartbeat(id, Objects.requireNonNull(image.brokers().get(id)).epoch(), image.version());
    }

    private void propose(int leader, Proposed proposed) {
        proposals.add(new Sent(leader, proposed));
        output.add("broker " + leader + " proposes ISR " + proposed.brokers() + " for partition epoch "
                + proposed.proposal().partitionEpoch());
    }

    private void decide(boolean isAnswerLost) {
        Sent sent = proposals.remove();
        Outcome<CommittedIsr> outcome = controller.alter(sent.leader(), sent.proposed().proposal());
        if (outcome instanceof Outcome.NotDone<CommittedIsr> refusal)
            output.add("the controller refuses it with " + refusal.error());
        broker(sent.leader()).shard.run(() -> sent.proposed().outcome()
                .accept(isAnswerLost ? new Outcome.Unknown<>("no response") : outcome));
    }

    private void pass(int ms) {
        for (int left = ms; left > 0; left -= LAG_CHECK_MS) {
            scheduler.runForMs(Math.min(left, LAG_CHECK_MS), MAX_STEPS);
            brokers.forEach(each -> each.shard.run(() -> each.partition.checkLag(false)));
        }
    }

    // ---- clients and followers

    private void write(String letter, ExampleBroker to) {
        ByteBuffer batch = Batches.of(scheduler.clock().wallMs(),
                ByteBuffer.allocate(Integer.BYTES).putInt(letter.charAt(0)).array());
        to.shard.run(() -> to.partition.append(new ProduceRequest(batch, AppendOrigin.CLIENT,
                ProduceRequest.ALL, TIMEOUT_MS, ProduceRequest.ANY_EPOCH,
                result -> output.add("the write of " + letter
                        + (result.error() == Errors.NONE ? " is acknowledged at offset " + result.baseOffset()
                                : " fails with " + result.error())))));
    }

    private void delete(long offset, ExampleBroker on) {
        on.shard.run(() -> on.partition.deleteRecords(offset, TIMEOUT_MS, (error, _) -> output
                .add(error == Errors.NONE ? "the deletion is acknowledged"
                        : "the deletion fails with " + error)));
    }

    private void read(ExampleBroker from) {
        output.add("the consumer gets " + describe(serve(from,
                new PartitionFetch(new FetchReader.Consumer(false, false),
                        from.partition.log().logStartOffset(),
                        PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, MAX_BYTES))));
    }

    /** Sends one fetch to the broker that the follower takes for the leader, and applies the response. */
    private void fetch(ExampleBroker follower) {
        ReplicaFetching fetching = follower.partition.fetching();
        FetchPosition at = Objects.requireNonNull(follower.shard.call(fetching::nextFetch),
                "it cannot fetch");
        FetchReader reader = new FetchReader.Follower(follower.id, follower.ownBrokerEpoch(),
                at.logStartOffset(), FetchReader.Follower.ALL_VERIFIED);
        int line = output.size();
        LeaderResponse response = serve(broker(at.leader()),
                new PartitionFetch(reader, at.fetchOffset(), at.leaderEpoch(), at.lastFetchedEpoch(),
                        MAX_BYTES));
        output.add(line,
                "broker " + follower.id + " asks for offset " + at.fetchOffset() + " and gets "
                        + describe(response));
        follower.shard.run(() -> fetching.fetched(at, response));
        settle();
    }

    private static LeaderResponse serve(ExampleBroker broker, PartitionFetch fetch) {
        FetchedPartition found = broker.shard.call(() -> broker.partition.fetch(fetch, true));
        LogRegion region = found.records();
        return new LeaderResponse(found.error(), found.highWatermark(), found.logStartOffset(),
                found.diverging(), region == null ? ByteBuffer.allocate(0) : History.bytes(region));
    }

    private static String describe(LeaderResponse response) {
        EpochEndOffset diverging = response.diverging();
        if (response.error() == Errors.OFFSET_OUT_OF_RANGE)
            return "OFFSET_OUT_OF_RANGE, log start offset " + response.logStartOffset();
        if (response.error() != Errors.NONE)
            return response.error().name();
        if (diverging != null)
            return "a divergence: epoch " + diverging.leaderEpoch() + " ends at offset "
                    + diverging.endOffset();
        return ExampleBroker.names(History.parse(response.records())) + ", high watermark "
                + response.highWatermark();
    }
}
