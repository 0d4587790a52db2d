package io.tidemark.broker.deleted;

import io.tidemark.broker.access.TopicReaders;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Disk;
import io.tidemark.common.status.DeletedTopicDescription;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the deleted topics, forwards undeletes and purges to the controller, and reports what becomes of them. */
public final class DeletedTopicService implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopicService.class);

    /** Finds the topics of which this broker's coordinators store something. */
    public interface StoredTopics {
        /** Passes on a lazy stream of their ids, once, on any thread. */
        void find(Consumer<Stream<Uuid>> done);
    }

    private final BrokerContext broker;
    private final LogStore store;
    private final Disk disk;
    private final EarlyPurges earlyPurges;
    private long brokerEpoch = -1;

    /** @param coordinators by the budget that they use */
    public DeletedTopicService(BrokerContext broker, LogStore store, Disk disk,
            Map<StateKind, StoredTopics> coordinators) {
        this.broker = broker;
        this.store = store;
        this.disk = disk;
        this.earlyPurges = new EarlyPurges(broker, store, disk, coordinators);
    }

    @Override
    public void begin() {
        earlyPurges.checkIn(EarlyPurges.IDLE_MS);
    }

    @Override
    public void onRegistered(long epoch) {
        brokerEpoch = epoch;
    }

    /** Logs the purges, but not those of the past that a start replays. */
    @Override
    public void onDelta(ClusterDelta delta) {
        if (!delta.deletionsChanged() || brokerEpoch < 0 || broker.images().ownBrokerEpoch() != brokerEpoch)
            return;
        delta.histories().forEach(id -> {
            TopicHistory history = delta.after().deletions().purged().get(id);
            if (history != null && !delta.before().deletions().isPurged(id))
                LOG.info("Purged the deleted topic {} with id {}: {}",
                        history.getDeletionsList().getLast().getName(), id,
                        history.getPurge().getReason());
        });
    }

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(
                new NodeOperation<>(NodeStatusRequest::hasDeletedTopics, NodeStatusRequest::getDeletedTopics,
                        DeletedTopicAccess.rule(broker.authorization().plugin().isPresent()),
                        OperationAudit.each("ChangeDeletedTopic", DeletedTopicAccess::auditEvents)
                                .withErrors(DeletedTopicsPart.class, DeletedTopicAccess::errors),
                        this::handle));
    }

    private void handle(OperationCall<DeletedTopicsRequest> call) {
        Consumer<DeletedTopicsResponse> respond = result -> call
                .complete(DeletedTopicsPart.newBuilder().setDeletedTopics(result));
        try {
            broker.io().execute(() -> handle(call.arguments(), call.actor(), broker.images().get(), respond));
        } catch (RejectedExecutionException busy) {
            respond.accept(refused("The broker is overloaded: try again."));
        }
    }

    private void handle(DeletedTopicsRequest request, AuditActor actor, ClusterImage image,
            Consumer<DeletedTopicsResponse> respond) {
        if (request.hasList() && request.getOutlookOfCount() > 0)
            respond.accept(withRetention(image).setOutlook(new PurgeForecast(broker, store, disk)
                    .of(request.getOutlookOfList(), earlyPurges.scarceBudget())).build());
        else if (request.hasList())
            respond.accept(list(image, new HashSet<>(request.getLeavingBrokersList())));
        else if (!keepsTopics(image))
            respond.accept(
                    refused("Deleted topics are kept from level 4 of metadata.version on: upgrade all nodes,"
                            + " then run 'tidemark features upgrade'."));
        else if (DeletedTopicAccess.MAX_NAME_CHARS < Math.max(request.getTopic().length(),
                request.getUndeleteAs().length()))
            respond.accept(
                    refused("A topic name may have " + DeletedTopicAccess.MAX_NAME_CHARS + " characters."));
        else if (request.hasPurgeBecause())
            broker.forwarding().changeDeletedTopic(
                    known(request).setPurgeBecause("a client has requested it").build(), actor, respond);
        else if (!request.hasUndeleteAs())
            respond.accept(refused("This broker does not support the operation."));
        else if (TopicReaders.areAddedByRenaming(request.getTopic(), request.getUndeleteAs(), image,
                broker.config()))
            respond.accept(
                    refused("The ACLs would let somebody read the new name who may not read the old one:"
                            + " choose another name, or first give both names the same ACLs for Read."));
        else
            broker.forwarding().changeDeletedTopic(
                    known(request).setUndeleteAs(request.getUndeleteAs()).build(), actor, respond);
    }

    /** A field that this broker does not know has not been authorized, and must not reach a newer controller. */
    private static DeletedTopicsRequest.Builder known(DeletedTopicsRequest request) {
        return DeletedTopicsRequest.newBuilder().setTopic(request.getTopic())
                .setTopicId(UuidValues.of(UuidValues.toUuid(request.getTopicId())))
                .setValidateOnly(request.getValidateOnly());
    }

    private static boolean keepsTopics(ClusterImage image) {
        return image.features().level(KnownFeatures.METADATA_VERSION) >= KnownFeatures.WITH_DELETED_TOPICS;
    }

    private DeletedTopicsResponse.Builder withRetention(ClusterImage image) {
        DeletedTopicsResponse.Builder response = DeletedTopicsResponse.newBuilder();
        if (keepsTopics(image))
            response.setRetentionMs(broker.images().settings().broker()
                    .currentValue(ReplicationKeys.DELETED_TOPIC_RETENTION_MS));
        return response;
    }

    private DeletedTopicsResponse list(ClusterImage image, Set<Integer> leaving) {
        DeletedTopicsResponse.Builder response = withRetention(image);
        KeptCopies copies = new KeptCopies(image, broker.config());
        for (KeptTopic each : image.deletions().kept()) {
            DeletedTopicDescription.Builder topic = response.addTopicsBuilder().setTopic(each.name())
                    .setTopicId(UuidValues.of(each.id()))
                    .setPartitions(each.topic().partitions().size()).setDeletedAtMs(each.deletedAtMs())
                    .addAllBrokers(each.brokers()).setNameTaken(image.topics().topic(each.name()) != null)
                    .setEndangered(copies.dependsOn(each, leaving))
                    .addAllDrainedBrokers(copies.drainedBrokers(each));
            if (store.kept().topicIds().contains(each.id()))
                topic.setLocalBytes(store.directories().stream()
                        .mapToLong(directory -> store.kept().bytes(each.id(), directory)).sum());
        }
        long endangered = response.getTopicsList().stream().filter(DeletedTopicDescription::getEndangered)
                .count();
        return response.setEndangeredTopics((int) endangered).build();
    }

    private static DeletedTopicsResponse refused(String why) {
        return DeletedTopicsResponse.newBuilder().setError(why).build();
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(this::addTo);
    }

    private void addTo(MetricPage page) {
        page.gauge("tidemark_deleted_topics", "Deleted topics of the cluster that can be undeleted.")
                .add(broker.images().get().deletions().keptById().size());
        MetricFamily bytes = page.gauge("tidemark_deleted_topics_bytes",
                "Size of their segments in a log directory.", "directory");
        for (LogDirectory each : store.directories())
            bytes.add((double) store.kept().topicIds().stream().mapToLong(id -> store.kept().bytes(id, each))
                    .sum(), each.path().toString());
        page.counter("tidemark_deleted_topics_early_purges_total",
                "Deleted topics that were purged because a disk or a memory budget of this broker was nearly full.")
                .add(earlyPurges.purges());
    }

    @Override
    public void close() {
        earlyPurges.close();
    }
}
