package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.controller.pull.AuthoritativeLog;
import io.tidemark.controller.pull.MetadataPullService;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A controller that the test controls: which part of the committed log it has applied, and whether it is active in an
 * epoch. Pulls are served by the production class.
 */
final class ScriptedController implements CallServer {
    static final String CLUSTER = "the-cluster";

    final int id;
    final SimulatedProcess process;
    final SimulatedShard shard;
    private final AuthoritativeLog log;
    private final MetadataPullService service;
    private long endOffset;
    private ActiveController active = noActiveController();
    boolean isActive;
    String refusal = "";
    /** The voters in its responses to hellos. */
    List<VoterAddress> voters = List.of();

    /** Modifies its responses to pulls. */
    UnaryOperator<PullResponse> tampering = UnaryOperator.identity();

    /** Handles forwarded requests while it is active. */
    BiConsumer<ForwardRequest, Consumer<ForwardResponse>> forwards = (_, _) -> {};

    ScriptedController(SimulatedScheduler scheduler, int id, AuthoritativeLog log) {
        this.id = id;
        this.log = log;
        process = scheduler.process("controller-" + id);
        shard = process.shard("controller-" + id);
        service = new MetadataPullService(shard, scheduler.clock(), () -> active);
    }

    static ActiveController noActiveController() {
        return ActiveController.newBuilder().setNodeId(-1).build();
    }

    static ActiveController activeController(int nodeId, int epoch) {
        return ActiveController.newBuilder().setNodeId(nodeId).setEpoch(epoch).build();
    }

    /** Loads a snapshot that ends at the given offset. */
    void startAt(long offset) {
        endOffset = offset;
        shard.run(() -> service.onSnapshot(log.imageAt(offset)));
    }

    long endOffset() {
        return endOffset;
    }

    /** The epoch in which it is active, or of the active controller that it knows. */
    int epoch() {
        return active.getEpoch();
    }

    /** Applies the committed entries up to the given offset. */
    void catchUp(long to) {
        long from = Math.max(endOffset, AuthoritativeLog.FIRST_OFFSET);
        for (long each = from; each < to; each++) {
            AuthoritativeLog.Entry entry = log.entry(each);
            shard.run(() -> service.onCommitted(entry.offset(), entry.bytes(), entry.after()));
        }
        endOffset = Math.max(endOffset, to);
    }

    /** Appends its barrier and makes it active. */
    void activate() {
        log.barrier(id);
        catchUp(log.endOffset());
        isActive = true;
        active = activeController(id, log.image().epoch());
        shard.run(service::onActive);
    }

    /** Makes it inactive, with another controller as the active one that it knows. */
    void deactivate(ActiveController other) {
        isActive = false;
        active = other;
        shard.run(service::onInactive);
    }

    /** Sets the active controller that it reports, without changing whether it is active itself. */
    void setReportedActive(ActiveController other) {
        active = other;
    }

    @Override
    public void onCall(CallerConnection connection, Message request, Consumer<Message> reply) {
        switch (request) {
            case HelloRequest _ -> reply.accept(hello());
            case PullRequest pull ->
                service.onPull(connection, pull, response -> reply.accept(tampering.apply(response)));
            case ForwardRequest forward -> onForward(forward, reply);
            default -> throw new AssertionError("a call of the type " + request.getClass());
        }
    }

    private HelloResponse hello() {
        return HelloResponse.newBuilder()
                .setStatus(refusal.isEmpty() ? CallStatus.ANSWERED : CallStatus.REFUSED)
                .setRefusal(refusal)
                .setNodeId(id)
                .setClusterId(CLUSTER)
                .setActiveController(active)
                .addAllVoters(voters)
                .build();
    }

    private void onForward(ForwardRequest request, Consumer<Message> reply) {
        if (isActive)
            forwards.accept(request,
                    response -> reply.accept(response.toBuilder().setActiveController(active).build()));
        else
            reply.accept(ForwardResponse.newBuilder().setStatus(CallStatus.NOT_ACTIVE)
                    .setActiveController(active).build());
    }

    @Override
    public void onClosed(CallerConnection connection) {
        service.onClosed(connection);
    }
}
