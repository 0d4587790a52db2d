package io.tidemark.broker.mirror;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.mirror.client.SourceClients;
import io.tidemark.broker.mirror.copy.MirrorCopies;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.sync.MirrorSynchronizer;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.mirror.MirrorPart;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.status.NodeStatusRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/** The mirrors of a broker. Their parts are created with the first mirror, or the first request about one. */
public final class MirrorService implements BrokerService {
    private record Parts(MirrorCopies copies, MirrorSynchronizer synchronizer, MirrorRequests requests,
            MirrorMetrics metrics, Verifications verifications) {}

    private final BrokerContext broker;
    private final GroupCoordinators groups;
    private final MirrorController controller;
    private final FaultHandler faults;

    /** Written by the shard that applies the metadata. */
    private volatile @Nullable Parts parts;

    public MirrorService(BrokerContext broker, GroupCoordinators groups, MirrorController controller,
            FaultHandler faults) {
        this.broker = broker;
        this.groups = groups;
        this.controller = controller;
        this.faults = faults;
    }

    private Parts parts() {
        Parts existing = parts;
        if (existing == null) {
            existing = createParts();
            parts = existing;
        }
        return existing;
    }

    private Parts createParts() {
        int brokerId = broker.config().nodeId();
        SourceClients clients = new SourceClients(faults);
        MirrorCopies copies = new MirrorCopies(broker.replicas(), brokerId, broker.clock(), clients,
                controller);
        MirrorSynchronizer synchronizer = new MirrorSynchronizer(broker, groups, controller, clients,
                broker.replicas().shards().getLast().shard(), faults);
        MirrorDescriptions descriptions = new MirrorDescriptions(copies::progress, synchronizer::describe);
        Verifications verifications = new Verifications(broker, copies, clients, faults);
        return new Parts(copies, synchronizer,
                new MirrorRequests(broker.images(), broker.io(), controller, synchronizer, descriptions,
                        verifications.verifier()),
                new MirrorMetrics(brokerId, broker.images(), descriptions, copies::copiedBytes),
                verifications);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        if (parts == null && !delta.mirrorsChanged())
            return;
        parts().copies().onDelta(delta);
        parts().synchronizer().onDelta(delta);
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(
                new NodeOperation<>(request -> request.getMirror().hasDescribe(),
                        NodeStatusRequest::getMirror,
                        MirrorAccess.toDescribe(broker.images()), OperationAudit.none(), this::handle),
                new NodeOperation<>(request -> request.hasMirror() && !request.getMirror().hasDescribe(),
                        NodeStatusRequest::getMirror, MirrorAccess.toOperate(),
                        OperationAudit.<MirrorRequest>each("ChangeMirror",
                                request -> MirrorAccess.auditEvents(request, broker.images().get().topics()))
                                .withErrors(MirrorPart.class, part -> Stream.of(new ApiError(
                                        (short) part.getMirror().getErrorCode(),
                                        part.getMirror().getErrorMessage()))),
                        this::handle));
    }

    private void handle(OperationCall<MirrorRequest> call) {
        Consumer<MirrorResponse> respond = result -> call.complete(MirrorPart.newBuilder().setMirror(result));
        MirrorRequest wanted = call.arguments();
        if (wanted.hasDescribe() && wanted.getName().isEmpty()
                && broker.images().get().mirrors().all().isEmpty())
            respond.accept(MirrorResponse.getDefaultInstance());
        else
            broker.metadataShard().dispatch(() -> parts().requests().handle(wanted, call.actor(), respond),
                    () -> respond.accept(MirrorRequests.BUSY));
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(page -> {
            Parts existing = parts;
            if (existing != null)
                existing.metrics().addTo(page);
        });
    }

    @Override
    public void close() {
        Parts existing = parts;
        if (existing != null) {
            existing.verifications().close();
            existing.copies().close();
            existing.synchronizer().close();
        }
    }
}
