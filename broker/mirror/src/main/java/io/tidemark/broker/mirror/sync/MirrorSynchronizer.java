package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.mirror.client.SourceClients;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.common.text.Printable;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/**
 * Does this broker's part of the synchronization of all mirrors, and serves the requests that contact a source.
 * Thread-safe; does not block. Callbacks are called once, on any thread.
 */
public final class MirrorSynchronizer {
    private static final int CHECK_THREADS = 2;
    private static final int MAX_WAITING_CHECKS = 4;

    private final OwnCluster here;
    private final SourceClients clients;
    private final Shard shard;
    private final FaultHandler faults;
    private final Executor checks;
    private final Map<String, SyncWorker> workers = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /** @param shard owns the connections to the sources; not the metadata shard, since responses can be large */
    public MirrorSynchronizer(BrokerContext broker, GroupCoordinators groups, MirrorController controller,
            SourceClients clients, Shard shard, FaultHandler faults) {
        here = OwnCluster.of(broker, groups, controller);
        this.clients = clients;
        this.shard = shard;
        this.faults = faults;
        checks = new BoundedPool("mirror-check", CHECK_THREADS, MAX_WAITING_CHECKS, faults);
    }

    /** Called on the metadata shard, after the image is published. */
    public void onDelta(ClusterDelta delta) {
        if (!workers.isEmpty())
            here.onImage();
        if (!delta.mirrorsChanged() || isClosed)
            return;
        MirrorsImage mirrors = here.image().mirrors();
        workers.forEach((name, worker) -> {
            if (mirrors.mirror(name) == null && workers.remove(name, worker))
                worker.close();
        });
        for (MirrorChanged each : mirrors.all()) {
            SyncWorker worker = workers.computeIfAbsent(each.getName(),
                    _ -> new SyncWorker(here, admin(clients, each),
                            new BoundedPool("mirror-sync-" + each.getName(), 1,
                                    SyncWorker.MAX_WAITING_REQUESTS, faults)));
            if (!worker.mirror().equals(each))
                worker.redefine(admin(clients, each));
        }
        clients.retain(mirrors.all());
    }

    /** Returns a description with only the findings, and the age of the last complete round. */
    public MirrorDescription describe(String mirror) {
        SyncWorker worker = workers.get(mirror);
        return worker == null ? MirrorDescription.getDefaultInstance() : worker.describe();
    }

    /**
     * Runs a round that begins after this call.
     *
     * @param filter an expression for the topics; empty for all
     * @param done gets an error, or one description of that round as {@link #describe} returns them
     */
    public void synchronize(String mirror, String filter, Consumer<MirrorResponse> done) {
        respond(() -> worker(mirror).synchronize(filter)
                .thenApply(round -> MirrorResponse.newBuilder().addMirrors(round).build()), done);
    }

    /** Reads the source's offsets of the topics that match a filter, or of all if it is empty. */
    public void listSourceOffsets(String mirror, String filter, Consumer<MirrorResponse> done) {
        respond(() -> worker(mirror).submit(source -> SyncRound.listOffsets(here, source, filter)), done);
    }

    /** Examines the source of a definition, and changes nothing. */
    public void check(MirrorChanged definition, Consumer<MirrorResponse> done) {
        respond(() -> CompletableFuture.supplyAsync(() -> SourceClients.validate(definition)
                .map(problem -> refusal(Errors.INVALID_CONFIG, problem)).orElseGet(() -> examine(definition)),
                checks), done);
    }

    private MirrorResponse examine(MirrorChanged definition) {
        try (SourceClients temporary = clients.temporary();
                SourceAdmin source = admin(temporary, definition)) {
            return SyncRound.check(here, source);
        }
    }

    private SourceAdmin admin(SourceClients connector, MirrorChanged mirror) {
        return new SourceAdmin(shard, connector, ResultWaiter.BLOCKING, mirror);
    }

    private SyncWorker worker(String mirror) {
        SyncWorker worker = workers.get(mirror);
        if (worker == null)
            throw new SyncFailure("This broker has not started the mirror " + mirror + " yet: try again.");
        return worker;
    }

    private static void respond(Supplier<CompletableFuture<MirrorResponse>> request,
            Consumer<MirrorResponse> done) {
        var _ = CompletableFuture.completedFuture(request).thenCompose(Supplier::get)
                .exceptionally(failure -> refusal(Objects.requireNonNullElse(failure.getCause(), failure)))
                .thenAccept(done);
    }

    private static MirrorResponse refusal(Throwable failure) {
        return failure instanceof RejectedExecutionException
                ? refusal(Errors.THROTTLING_QUOTA_EXCEEDED,
                        "Too many requests are waiting for a source: try again later.")
                : refusal(Errors.BROKER_NOT_AVAILABLE, SyncFailure.describe(failure));
    }

    private static MirrorResponse refusal(Errors error, String message) {
        return MirrorResponse.newBuilder().setErrorCode(error.code())
                .setErrorMessage(Printable.of(message, SyncFindings.MAX_CHARS)).build();
    }

    /** Ends all rounds, without waiting for them. */
    public void close() {
        isClosed = true;
        workers.values().forEach(SyncWorker::close);
        clients.close();
    }
}
