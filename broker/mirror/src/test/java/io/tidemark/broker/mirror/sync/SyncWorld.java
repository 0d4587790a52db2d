package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.coordinator.CoordinatorRuntime.Request;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.SteppedGroups;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.mirror.port.ResultWaiter;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorPromotion;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.mirror.ChangeMirror;
import io.tidemark.controller.decision.topic.DeleteTopics;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The synchronization of one broker, with the product's decisions and group coordinator, in simulated time. The
 * worker's tasks run on the test's thread, which runs the shard whenever they wait.
 */
final class SyncWorld implements OwnCluster.OwnCoordinators {
    static final String MIRROR = "m";
    static final int BROKERS = 3;

    private static final int MAX_STEPS = 1_000_000;

    final SimulatedScheduler scheduler;
    final SimulatedShard shard;
    final SeededRandomness random;
    final ModelSource source;
    final MetadataCache images;
    final OwnCluster here;
    final SyncWorker worker;

    /** The controller's image, which the broker gets later. */
    ClusterImage image = ClusterImage.EMPTY.replay(Events.clusterFormed("own"))
            .replay(Events.featureLevel("metadata.version", 3));

    /** The high watermark of all copies. */
    long copiedEnd = 1_000;
    Runnable afterEachChange = () -> {};

    private final NodeConfig config = NodeConfigs
            .of("default.replication.factor=1", "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER);
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final ResultWaiter waiter;
    private SteppedGroups groups;

    SyncWorld(long seed) {
        scheduler = new SimulatedScheduler(seed);
        shard = scheduler.shard("broker");
        random = new SeededRandomness(seed);
        source = new ModelSource(random.fork("source"));
        images = new MetadataCache(config, null);
        waiter = result -> scheduler.runUntil("a result", result::isDone, 60_000, MAX_STEPS);
        for (int id = config.nodeId(); id < config.nodeId() + BROKERS; id++)
            image = image
                    .replay(Events.record()
                            .setBrokerRegistered(Events.registration(id, 10 + id).clearFeatures()
                                    .addAllFeatures(KnownFeatures.ANNOUNCED))
                            .build())
                    .replay(Events.unfenced(id, 10 + id));
        MirrorChanged mirror = Events.mirror(MIRROR).setGroups(".*").setExcludedGroups("excluded").build();
        image = image.replay(Events.record().setMirrorChanged(mirror).build());
        images.set(image);
        groups = SteppedGroups.start(images, GroupsState.EMPTY, 0);
        here = new OwnCluster(config, images, scheduler.clock(), shard, this::answerAsLeader, this,
                this::forward, waiter);
        worker = new SyncWorker(here, admin(mirror), tasks::add);
    }

    SourceAdmin admin(MirrorChanged mirror) {
        return new SourceAdmin(shard, source, waiter, mirror);
    }

    void runFor(long ms) {
        for (long endMs = here.nowMs() + ms; here.nowMs() < endMs;) {
            if (tasks.isEmpty())
                scheduler.runForMs(100, MAX_STEPS);
            else
                tasks.remove().run();
        }
    }

    /** Returns the findings of a round for a promotion. */
    List<MirrorFinding> synchronize() {
        runFor(1_000);
        CompletableFuture<MirrorDescription> round = worker.synchronize("");
        while (!round.isDone())
            tasks.remove().run();
        return round.join().getFindingsList();
    }

    // ---- the controller

    private <R> R decide(BiFunction<ClusterImage, DecisionContext, ControllerResult<R>> decision) {
        ControllerResult<R> result = decision.apply(image,
                new DecisionContext(scheduler.clock().wallMs(), random, config, Set.of(), StepSize.DEFAULT));
        commit(result.records());
        return result.response();
    }

    MirrorResponse change(MirrorChange.Builder change) {
        return decide((now, context) -> ChangeMirror.decide(now, MIRROR, change.build(), context));
    }

    boolean promote(String topic) {
        return change(MirrorChange.newBuilder()
                .setPromote(MirrorPromotion.newBuilder().addTopicIds(UuidValues.of(topic(topic).id()))))
                .getErrorCode() == 0;
    }

    void delete(String topic) {
        decide((now, context) -> new DeleteTopics().decide(now,
                new DeleteTopicsRequestData().setTopicNames(List.of(topic)), context));
    }

    /** Creates a topic as a client would, led by this broker. */
    void createHere(String topic) {
        Uuid id = new Uuid(2, random.nextLong());
        commit(List.of(Events.topic(id, topic), Events.created(Events.partition(id, 0, config.nodeId()))));
    }

    TopicImage topic(String name) {
        return Objects.requireNonNull(image.topics().topic(name), name);
    }

    void commit(List<MetadataRecord> records) {
        image = image.replay(records, image.endOffset() + 1).after();
        afterEachChange.run();
        later(source.isFaulty && random.oneIn(4) ? 3_000 : 5, this::publish);
    }

    private void publish() {
        for (TopicImage before : images.get().topics().all()) {
            if (image.topics().topic(before.id()) == null)
                groups.machine()
                        .step(step -> groups.groups().offsets().deletions().topicDeleted(before.name(),
                                before.id(), step));
        }
        images.set(image);
        here.onImage();
        MirrorChanged mirror = Objects.requireNonNull(image.mirrors().mirror(MIRROR));
        if (!mirror.equals(worker.mirror()))
            worker.redefine(admin(mirror));
    }

    /** Some changes time out, and are decided afterwards. */
    private void forward(String mirror, MirrorChange change, Consumer<MirrorResponse> done) {
        if (source.isFaulty && random.oneIn(6)) {
            done.accept(ChangeMirror.refused(Errors.REQUEST_TIMED_OUT, "No response."));
            later(8_000, () -> change(change.toBuilder()));
        } else {
            later(20, () -> done.accept(change(change.toBuilder())));
        }
    }

    void later(int maxMs, Runnable task) {
        int delayMs = random.nextInt(maxMs);
        shard.execute(() -> shard.schedule(delayMs, task));
    }

    // ---- the brokers

    private void answerAsLeader(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        FetchResponseData response = new FetchResponseData();
        if (request instanceof FetchRequestData fetch)
            fetch.topics().forEach(topic -> response.responses()
                    .add(new FetchResponseData.FetchableTopicResponse().setTopicId(topic.topicId())
                            .setPartitions(topic.partitions().stream()
                                    .map(each -> new FetchResponseData.PartitionData()
                                            .setPartitionIndex(each.partition()).setHighWatermark(copiedEnd))
                                    .toList())));
        later(20, () -> callback.accept(source.isFaulty && random.oneIn(10) ? null : response));
    }

    @Override
    public void createTopic() {
        if (image.topics().topic(Topic.GROUP_METADATA_TOPIC_NAME) == null)
            createHere(Topic.GROUP_METADATA_TOPIC_NAME);
    }

    @Override
    public <T> void submit(String group, Request<GroupStateMachine, GroupsState, GroupRecord, T> request,
            Function<Errors, T> refusal, Consumer<T> callback) {
        later(source.isFaulty ? 500 : 2, () -> {
            if (source.isFaulty && random.oneIn(10))
                callback.accept(refusal.apply(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            else
                groups.machine().step(step -> request.run(groups.groups(), step, callback));
            afterEachChange.run();
        });
    }

    /** Replaces the coordinator with one that has read its log. */
    void reloadCoordinator() {
        groups = SteppedGroups.start(images, groups.machine().committed(), groups.machine().nowMs());
    }

    /** Commits an offset of partition 0 as a client here. */
    void commit(String group, String topic, long offset) {
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(
                new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(topic)
                        .setTopicId(topic(topic).id())
                        .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                .setCommittedOffset(offset)))));
        groups.machine().step(step -> groups.groups().offsets().commits().commit(request, _ -> {}, step));
    }

    /** Returns a group's offset of partition 0 here; -1 if it has none. */
    long offset(String group, String topic) {
        CommittedOffset stored = groups.machine().newest().offsets(group).get(new TopicPartition(topic, 0));
        return stored == null ? -1 : stored.offset();
    }

    /** Returns the topics that an ACL here names. */
    Set<String> denied() {
        return image.access().acls().stream().map(AclAdded::getResourceName).collect(Collectors.toSet());
    }
}
