package io.tidemark.broker.mirror;

import static io.tidemark.controller.decision.mirror.ChangeMirror.refused;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.broker.mirror.client.SourceClients;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.sync.MirrorSynchronizer;
import io.tidemark.broker.mirror.verify.CopyVerifier;
import io.tidemark.broker.mirror.verify.CopyVerifier.Demand;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.text.ClientPattern;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.DeletionProtection;
import io.tidemark.controller.decision.mirror.MirrorRules;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests of {@code tidemark mirror}, whose rights are checked already. Safe on any thread. */
final class MirrorRequests {
    static final MirrorResponse BUSY = refused(Errors.THROTTLING_QUOTA_EXCEEDED,
            "The broker is stopping, or serves too many requests about mirrors: try again.");

    /** Descriptions are counted apart, so that they cannot keep an operator from a failover. */
    private static final int MAX_IN_PROGRESS = 16;

    /** Leaves room for the rest of the node's status. */
    private static final int MAX_RESPONSE_BYTES = NodeStatusApi.MAX_RESPONSE_BYTES - (4 << 20);

    private final Supplier<ClusterImage> images;
    private final Executor pool;
    private final MirrorController controller;
    private final MirrorSynchronizer synchronizer;
    private final MirrorDescriptions descriptions;
    private final CopyVerifier verifier;
    private final AtomicInteger descriptionsInProgress = new AtomicInteger();
    private final AtomicInteger othersInProgress = new AtomicInteger();

    /** @param pool matches patterns and lists topics, which may take too long for a shard */
    MirrorRequests(Supplier<ClusterImage> images, Executor pool, MirrorController controller,
            MirrorSynchronizer synchronizer, MirrorDescriptions descriptions, CopyVerifier verifier) {
        this.images = images;
        this.pool = pool;
        this.controller = controller;
        this.synchronizer = synchronizer;
        this.descriptions = descriptions;
        this.verifier = verifier;
    }

    /** @param done called once, on any thread */
    void handle(MirrorRequest request, AuditActor actor, Consumer<MirrorResponse> done) {
        AtomicInteger inProgress = request.hasDescribe() ? descriptionsInProgress : othersInProgress;
        Consumer<MirrorResponse> counted = response -> {
            inProgress.decrementAndGet();
            done.accept(response.getSerializedSize() <= MAX_RESPONSE_BYTES ? response
                    : refused(Errors.MESSAGE_TOO_LARGE, "The response would exceed " + MAX_RESPONSE_BYTES
                            + " bytes: name one mirror, and select fewer topics."));
        };
        if (inProgress.incrementAndGet() > MAX_IN_PROGRESS) {
            counted.accept(BUSY);
            return;
        }
        try {
            pool.execute(() -> refuse(images.get(), request).ifPresentOrElse(
                    refusal -> counted.accept(refused(refusal.error(), refusal.why())),
                    () -> serve(request, actor, counted)));
        } catch (RejectedExecutionException full) {
            counted.accept(BUSY);
        }
    }

    /** Returns why a request reaches neither the controllers nor a source; empty if it may. */
    static Optional<Refusal> refuse(ClusterImage image, MirrorRequest request) {
        if (request.hasChange() || request.hasCheck())
            return MirrorRules.refuseLevel(image).or(() -> request.hasCheck()
                    ? MirrorRules.refuseCheck(request.getCheck())
                    : refuseChange(request.getChange()).or(() -> refuseDiscard(image, request.getChange())));
        boolean isOfAll = request.hasDescribe() && request.getName().isEmpty();
        return isOfAll || image.mirrors().mirror(request.getName()) != null ? Optional.empty()
                : Optional.of(MirrorRules.unknown(request.getName()));
    }

    private static Optional<Refusal> refuseChange(MirrorChange change) {
        if (change.hasBackup())
            return Optional.of(new Refusal(Errors.INVALID_REQUEST, "Only brokers may change a backup."));
        if (change.hasApply())
            return Optional
                    .of(new Refusal(Errors.INVALID_REQUEST, "Only brokers may apply a source's metadata."));
        boolean altersClient = change.getAlter().getFieldsList()
                .contains(MirrorChanged.CLIENT_CONFIGS_FIELD_NUMBER);
        if (!change.hasCreate() && !altersClient)
            return Optional.empty();
        return SourceClients
                .validate(
                        altersClient ? change.getAlter().getDefinition() : change.getCreate().getDefinition())
                .map(problem -> new Refusal(Errors.INVALID_CONFIG, problem));
    }

    /** The controller cannot refuse a later base offset, since it is also how a leader begins an empty copy. */
    private static Optional<Refusal> refuseDiscard(ClusterImage image, MirrorChange change) {
        return change.getAdjust().getPartitionsList().stream().filter(CopyAdjustment::hasBounds)
                .map(each -> image.topics().topic(UuidValues.toUuid(each.getTopicId())))
                .filter(Objects::nonNull)
                .flatMap(topic -> DeletionProtection.refuseDeletion(image, topic.name()).stream())
                .findFirst();
    }

    private void serve(MirrorRequest request, AuditActor actor, Consumer<MirrorResponse> done) {
        String name = request.getName();
        switch (request.getOperationCase()) {
            case DESCRIBE ->
                describe(descriptions, name, request.getDescribe().getTopics(), Demand.NONE, done);
            case VERIFY -> describe(descriptions, name, request.getVerify().getTopics(), Demand.ALL, done);
            case CHECK -> synchronizer.check(request.getCheck(), done);
            case SYNCHRONIZE -> synchronize(name, request.getSynchronize().getTopics(), done);
            case LIST_SOURCE_OFFSETS ->
                synchronizer.listSourceOffsets(name, request.getListSourceOffsets().getTopics(), done);
            case CHANGE -> controller.submitFor(actor, name, request.getChange(), done);
            case OPERATION_NOT_SET -> done.accept(
                    refused(Errors.INVALID_REQUEST,
                            "The broker does not support this request: upgrade all nodes."));
        }
    }

    private void synchronize(String name, String filter, Consumer<MirrorResponse> done) {
        synchronizer.synchronize(name, filter, round -> {
            if (round.getErrorCode() == Errors.NONE.code())
                describe(descriptions.after(round.getMirrors(0)), name, filter, Demand.PROMOTION, done);
            else
                done.accept(round);
        });
    }

    private void describe(MirrorDescriptions source, String name, String filter, Demand demand,
            Consumer<MirrorResponse> done) {
        ClusterImage image = images.get();
        List<MirrorChanged> mirrors = image.mirrors().all().stream()
                .filter(each -> name.isEmpty() || each.getName().equals(name)).toList();
        try {
            source.describe(image, mirrors,
                    filter.isEmpty() ? _ -> true : ClientPattern.compile(filter)::matches,
                    all -> done.accept(MirrorResponse.newBuilder()
                            .addAllMirrors(all.stream().map(each -> verifier.review(each, demand)).toList())
                            .build()));
        } catch (PatternSyntaxException e) {
            done.accept(refused(Errors.INVALID_REGULAR_EXPRESSION,
                    "The pattern of the topics is not a valid regular expression: " + e.getDescription()
                            + "."));
        }
    }
}
