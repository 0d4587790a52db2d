package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.OperationClient;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.NodeOperations;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.status.BackpressureService;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorPart;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorTopicFilter;
import io.tidemark.common.mirror.MirroredTopicDescription;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.BlockedKeyStatus;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.CallRequest;
import io.tidemark.common.status.ClientsPart;
import io.tidemark.common.status.ClientsRequest;
import io.tidemark.common.status.CredentialCheckRequest;
import io.tidemark.common.status.CredentialCheckResult;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DisconnectRequest;
import io.tidemark.common.status.DisconnectResult;
import io.tidemark.common.status.GroupsPart;
import io.tidemark.common.status.GroupsRequest;
import io.tidemark.common.status.HiddenTopicCounts;
import io.tidemark.common.status.HiddenTopicsRequest;
import io.tidemark.common.status.HostedLog;
import io.tidemark.common.status.HostedLogsPart;
import io.tidemark.common.status.ListedSchedule;
import io.tidemark.common.status.LossesPart;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.RedriveRequest;
import io.tidemark.common.status.RedriveResult;
import io.tidemark.common.status.RemoteStoragePart;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.SchedulesPart;
import io.tidemark.common.status.SchedulesRequest;
import io.tidemark.common.status.ScrubPart;
import io.tidemark.common.status.ScrubRequest;
import io.tidemark.common.status.SearchPart;
import io.tidemark.common.status.ShareGroupStatus;
import io.tidemark.common.status.ShareGroupsPart;
import io.tidemark.common.status.SharePartitionStatus;
import io.tidemark.common.status.SlowDisksPart;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.TieredPartition;
import io.tidemark.common.status.TroublePart;
import io.tidemark.common.status.TroubledPartition;
import io.tidemark.common.status.WritersPart;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.sim.SimulatedClock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls the operations of all services with their own rules, and with results that the test gives. */
class EveryOperationAccessTest {
    private static final NodeStatusRequest OWN = NodeStatusRequest.getDefaultInstance();
    private static final NodeStatusRequest CLUSTER = NodeStatusRequest.newBuilder().setIncludeCluster(true)
            .build();
    private static final NodeStatusRequest SCRUB = NodeStatusRequest.newBuilder()
            .setScrub(ScrubRequest.newBuilder().setId(7)).build();
    private static final AccessRight DESCRIBE = AccessRight.onCluster(AclOperation.DESCRIBE);
    private static final AccessRight ON_OPEN = GrantedRights.onTopic(AclOperation.DESCRIBE, "open");
    private static final String SECRET = "pay_roll-eu";
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.replay(Events.topic(new Uuid(1, 1), "open"))
            .replay(Events.topic(new Uuid(1, 2), SECRET))
            .replay(Events.record().setMirrorChanged(Events.mirror("m")).build())
            .replay(Events.mirrored(new Uuid(1, 2), "m", false));

    private static final NodeStatusResponse OWN_STATUS = NodeStatusResponse.newBuilder().setReady(true)
            .setNodeId(3).setVersion("1.0").addVoterIds(1).build();

    /** The arguments that handlers got from the last request. */
    private final List<Object> handled = new ArrayList<>();

    /** The result of the first operation that runs. */
    private final List<Message.Builder> complete = new ArrayList<>();
    private final List<String> audited = new ArrayList<>();
    private final SimulatedClock clock = new SimulatedClock();
    private UnstartedServices services;
    private List<NodeOperation<?>> operations;
    private OperationClient client;

    @BeforeEach
    void createServices(@TempDir Path root) throws Exception {
        services = new UnstartedServices(root, IMAGE);
        serve(services.get().operations());
    }

    @AfterEach
    void close() throws InterruptedException {
        services.close();
    }

    private void serve(List<NodeOperation<?>> served) {
        operations = served.stream().<NodeOperation<?>>map(this::withGivenResult).toList();
        client = new OperationClient(new NodeOperations(() -> OWN_STATUS, operations), IMAGE, clock,
                audited::add);
    }

    private <Q> NodeOperation<Q> withGivenResult(NodeOperation<Q> real) {
        return new NodeOperation<>(real.isRequested(), real.arguments(), real.accessRule(), real.auditRule(),
                call -> {
                    List<Message> result = handled.isEmpty()
                            ? complete.stream().map(Message.Builder::build).toList() : List.of();
                    handled.add(call.arguments());
                    call.respond(new NodeStatusBody(result));
                });
    }

    private <B extends Message.Builder> B given(B part) {
        complete.add(part);
        return part;
    }

    private StatusParts ask(NodeStatusRequest request, AccessRight... rights) {
        handled.clear();
        return client.ask(request, rights);
    }

    private StatusParts unfiltered() {
        StatusParts response = StatusParts.EMPTY.with(OWN_STATUS);
        for (Message.Builder each : complete)
            response = response.with(each.build());
        return response;
    }

    @Test
    void eachFieldBelongsToAnOperationThatGivesNothingToAClientWithoutRights() {
        assertThat(NodeStatusRequest.getDescriptor().getFields())
                .filteredOn(field -> field.getNumber() != NodeStatusRequest.TOPICS_FIELD_NUMBER)
                .allSatisfy(field -> {
                    NodeStatusRequest request = withOnly(field);
                    assertThat(operations).as("%s", field).anyMatch(each -> each.isRequested().test(request));
                    ask(request);
                    assertThat(handled).as("%s", field)
                            .allMatch(List.of(List.of(""), GroupsRequest.getDefaultInstance())::contains);
                });
        assertThat(audited).isEmpty();
    }

    private static NodeStatusRequest withOnly(FieldDescriptor field) {
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
        if (field.getNumber() == NodeStatusRequest.CALL_FIELD_NUMBER)
            return NodeCall.DISCONNECT.request(DisconnectRequest.getDefaultInstance());
        if (field.isRepeated())
            return request.addRepeatedField(field, "open").build();
        return request.setField(field, field.getJavaType() == FieldDescriptor.JavaType.BOOLEAN ? true
                : request.newBuilderForField(field).build()).build();
    }

    @Test
    void theRequestGetsNoFurtherFields() {
        assertThat(NodeStatusRequest.getDescriptor().getFields()).as("a new operation is a NodeCall")
                .hasSize(20);
    }

    @Test
    void aDisconnectNeedsAlterAndIsAudited() {
        DisconnectResult result = DisconnectResult.newBuilder().setConnectionCount(3).build();
        given(NodeCall.response(result).toBuilder());
        DisconnectRequest arguments = DisconnectRequest.newBuilder().setClientId("loader").build();
        NodeStatusRequest request = NodeCall.DISCONNECT.request(arguments);
        assertThat(ask(request, DESCRIBE).node().getMissingRight()).endsWith("may not Alter the cluster");

        StatusParts response = ask(request, AccessRight.onCluster(AclOperation.ALTER));

        assertThat(handled).containsExactly(arguments);
        assertThat(NodeCall.DISCONNECT.resultIn(response.get(CallPart.class))).contains(result);
        assertThat(audited).singleElement().asString().contains("loader");
    }

    @Test
    void aRedriveNeedsReadOnTheGroupAndTheTopicAndIsAudited() {
        given(NodeCall.response(RedriveResult.getDefaultInstance()).toBuilder());
        RedriveRequest arguments = RedriveRequest.newBuilder().setGroup("billing").setTopic("orders")
                .addOffsets(7).build();
        NodeStatusRequest request = NodeCall.REDRIVE.request(arguments);
        AccessRight onGroup = new AccessRight(AclOperation.READ, ResourceType.GROUP, "billing");
        AccessRight onTopic = new AccessRight(AclOperation.READ, ResourceType.TOPIC, "orders");
        assertThat(ask(request, onGroup).node().getMissingRight()).contains("orders");
        assertThat(ask(request, onTopic).node().getMissingRight()).contains("billing");
        assertThat(handled).isEmpty();

        ask(request, onGroup, onTopic);

        assertThat(handled).containsExactly(arguments);
        assertThat(audited).singleElement().asString().contains("orders-0", "billing");
    }

    @Test
    void hiddenTopicsAreCountedOnlyForAClientThatMayDescribeTheCluster() {
        given(NodeCall.response(HiddenTopicCounts.getDefaultInstance()).toBuilder());
        assertThat(hiddenTopics(DESCRIBE)).isEqualTo(2);
        assertThat(hiddenTopics(DESCRIBE, ON_OPEN)).isEqualTo(1);
        assertThat(hiddenTopics(ON_OPEN)).isZero();
        assertThat(audited).isEmpty();
    }

    private int hiddenTopics(AccessRight... rights) {
        StatusParts response = ask(
                NodeCall.COUNT_HIDDEN_TOPICS.request(HiddenTopicsRequest.getDefaultInstance()),
                rights);
        return NodeCall.COUNT_HIDDEN_TOPICS.resultIn(response.get(CallPart.class)).orElseThrow().getTopics();
    }

    @Test
    void comparingPasswordsNeedsTheRightToSetThem() {
        given(NodeCall.response(CredentialCheckResult.getDefaultInstance()).toBuilder());
        NodeStatusRequest request = NodeCall.CHECK_CREDENTIALS
                .request(CredentialCheckRequest.getDefaultInstance());

        assertThat(ask(request, DESCRIBE).node().getMissingRight()).endsWith("may not Alter the cluster");
        assertThat(handled).isEmpty();
        ask(request, AccessRight.onCluster(AclOperation.ALTER));
        assertThat(handled).hasSize(1);
    }

    @Test
    void anUnknownOrMalformedCallRunsNothingAndHasNoResult() {
        for (CallRequest.Builder call : List.of(CallRequest.newBuilder().setName("later"),
                CallRequest.newBuilder().setName("disconnect").setArguments(ByteString.fromHex("ff")))) {
            StatusParts response = ask(NodeStatusRequest.newBuilder().setCall(call).build(),
                    AccessRight.onCluster(AclOperation.ALTER));

            assertThat(handled).isEmpty();
            assertThat(NodeCall.DISCONNECT.resultIn(response.get(CallPart.class))).isEmpty();
        }
    }

    @Test
    void aRuleForOnePartStillHidesTheTopicsInAnother() {
        given(TroublePart.newBuilder()).addTroubledPartitionsBuilder().setTopic(SECRET);
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setGroups(GroupsRequest.getDefaultInstance()).build();

        assertThat(ask(request, ON_OPEN).toString()).doesNotContain(SECRET);
    }

    @Test
    void anUndeleteNeedsDeleteAndCreateAndUnderAnotherNameAlsoRead() {
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
        AccessRight delete = GrantedRights.onTopic(AclOperation.DELETE, SECRET);
        AccessRight create = GrantedRights.onTopic(AclOperation.CREATE, "mine");
        request.getDeletedTopicsBuilder().setTopic(SECRET).setPurgeBecause("");
        assertThat(ask(request.build(), create).node().getMissingRight()).contains("may not Delete");

        request.getDeletedTopicsBuilder().setUndeleteAs("mine");
        assertThat(ask(request.build(), create).node().getMissingRight()).contains("may not Delete");
        assertThat(ask(request.build(), delete).node().getMissingRight()).contains("may not Create");
        assertThat(ask(request.build(), delete, create).node().getMissingRight()).contains("may not Read");
        ask(request.build(), delete, create, GrantedRights.onTopic(AclOperation.READ, SECRET));
        assertThat(audited).singleElement().asString().contains("undeletes topic " + SECRET, "as mine");
    }

    @Test
    void onlyTheDeletedTopicsThatTheClientMayDescribeAreListed() {
        DeletedTopicsPart.Builder deletedTopics = given(DeletedTopicsPart.newBuilder());
        for (String each : List.of("open", "gone")) {
            deletedTopics.getDeletedTopicsBuilder().addTopicsBuilder().setTopic(each);
            deletedTopics.getDeletedTopicsBuilder().getOutlookBuilder().addTopicsBuilder().setTopic(each);
            deletedTopics.getDeletedTopicsBuilder().getOutlookBuilder().addDisplacedBuilder().setTopic(each);
        }
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setDeletedTopics(DeletedTopicsRequest.newBuilder().setList(true)).build();

        assertThat(ask(request, ON_OPEN).toString()).contains("open").doesNotContain("gone");
    }

    @Test
    void lostRecordsAreListedOnlyForTheTopicsThatTheClientMayDescribe() {
        LossesPart.Builder losses = given(LossesPart.newBuilder());
        for (String each : List.of("open", SECRET))
            losses.addLossesBuilder().setTopic(each);
        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN).get(LossesPart.class).getLossesList())
                .containsExactly(losses.getLosses(0));
    }

    @Test
    void adviceAndVerdictsNameOnlyTheTopicsThatTheClientMayDescribe() {
        WritersPart.Builder writers = given(WritersPart.newBuilder());
        SlowDisksPart.Builder slowDisks = given(SlowDisksPart.newBuilder());
        for (String each : List.of("open", SECRET)) {
            writers.addUnprotectedTopicsBuilder().setTopic(each);
            slowDisks.addStallVerdictsBuilder().setTopic(each);
        }
        StatusParts visible = ask(CLUSTER, DESCRIBE, ON_OPEN);
        assertThat(visible.get(WritersPart.class).getUnprotectedTopicsList())
                .containsExactly(writers.getUnprotectedTopics(0));
        assertThat(visible.get(SlowDisksPart.class).getStallVerdictsList())
                .containsExactly(slowDisks.getStallVerdicts(0));
    }

    @Test
    void noOperationRunsIfOneIsRefused() {
        assertThat(ask(CLUSTER.toBuilder().setIncludeThrottled(true).build(), DESCRIBE).node().getVersion())
                .isEmpty();
        assertThat(handled).isEmpty();
    }

    @Test
    void aSearchNeedsReadAndIsAuditedOncePerMinute() {
        SearchPart.Builder search = given(SearchPart.newBuilder());
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setScan(ScanRequest.newBuilder().setTopic("open")).build();
        AccessRight read = GrantedRights.onTopic(AclOperation.READ, "open");
        search.getScanBuilder().setDelay(SECRET);
        assertThat(ask(request, DESCRIBE, ON_OPEN).node().getMissingRight())
                .endsWith("may not Read topic open");
        assertThat(handled).isEmpty();

        assertThat(ask(request, read).get(SearchPart.class).getScan()).isEqualTo(search.getScan());
        ask(request, read);
        assertThat(audited).singleElement().asString().endsWith(": Search reads topic open");
        clock.advanceMs(TimeUnit.MINUTES.toMillis(1));
        ask(request, read);
        assertThat(audited).hasSize(2);
    }

    @Test
    void aListOfSchedulesHasThoseWhoseTargetsTheClientMayReadOrWriteAndIsAudited() {
        SchedulesPart.Builder schedules = given(SchedulesPart.newBuilder());
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setSchedules(SchedulesRequest.newBuilder().setTopic("open")).build();
        for (String target : List.of("read", SECRET, "written", ""))
            schedules.getScheduleListingBuilder().addSchedulesBuilder().setTarget(target);

        assertThat(ask(request, DESCRIBE).node().getMissingRight()).endsWith("may not Describe topic open");
        assertThat(handled).isEmpty();
        assertThat(ask(request, ON_OPEN, GrantedRights.onTopic(AclOperation.READ, "read"),
                GrantedRights.onTopic(AclOperation.WRITE, "written"),
                GrantedRights.onTopic(AclOperation.DESCRIBE, SECRET)).get(SchedulesPart.class)
                .getScheduleListing().getSchedulesList()).map(ListedSchedule::getTarget)
                .containsExactly("read", "written");
        assertThat(audited).singleElement().asString().endsWith("ListSchedules reads topic open");
    }

    @Test
    void theStatusOfSchedulersNamesNoHiddenSourceOrTarget() {
        SchedulesPart.Builder schedules = given(SchedulesPart.newBuilder());
        schedules.addSchedulersBuilder().setTopic(SECRET);
        schedules.addHeldTargetsBuilder().setSource(SECRET).setTarget("open");
        schedules.addHeldTargetsBuilder().setSource("open").setTarget(SECRET)
                .setReason("The partition " + SECRET + "-0 has no leader.");

        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN).get(SchedulesPart.class).toString()).contains("open")
                .doesNotContain(SECRET);
    }

    @Test
    void theReadersOfATopicAreTheGroupsThatTheClientMayDescribe() {
        GroupsPart.Builder groups = given(GroupsPart.newBuilder());
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setGroups(GroupsRequest.newBuilder().setReadersOf("open")).build();
        AccessRight onJobs = new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "jobs");
        ask(request, DESCRIBE, onJobs);
        assertThat(handled).containsExactly(GroupsRequest.getDefaultInstance());

        groups.getGroupsBuilder().addReaders("jobs").addReaders("wages");
        assertThat(ask(request, ON_OPEN, onJobs).get(GroupsPart.class).getGroups().getReadersList())
                .containsExactly("jobs");
        assertThat(handled).containsExactly(request.getGroups());
    }

    @Test
    void aListOfClientsDoesNotShowTheHiddenTopicsThatTheyWereRefused() {
        ClientsPart.Builder clients = given(ClientsPart.newBuilder());
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setClients(ClientsRequest.getDefaultInstance()).build();
        for (String each : List.of("open", SECRET))
            clients.getClientsBuilder().addConnectionsBuilder().getRefusalBuilder()
                    .setResourceType(ResourceType.TOPIC.code()).setResource(each);

        assertThat(ask(request, DESCRIBE).node().getMissingRight())
                .endsWith("may not DescribeConfigs the cluster");
        assertThat(ask(request, DESCRIBE, ON_OPEN, AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS))
                .get(ClientsPart.class).getClients().getConnectionsList())
                .map(each -> each.getRefusal().getResource())
                .containsExactly("open", "(withheld)");
    }

    @Test
    void onlyABrokerThatCouldGrantItselfAnyRightMayActForAUser() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setDelegation(Delegation.newBuilder().setPrincipalType("User").setPrincipalName("ann"))
                .build();
        AccessRight asBroker = AccessRight.onCluster(AclOperation.CLUSTER_ACTION);
        AccessRight alter = AccessRight.onCluster(AclOperation.ALTER);
        for (AccessRight one : List.of(asBroker, alter)) {
            assertThat(ask(request, one).node().getMissingRight()).contains("may not");
            assertThat(handled).isEmpty();
        }

        ask(request, asBroker, alter);
        assertThat(handled).containsExactly(request.getDelegation());
        assertThat(audited).singleElement().asString().contains("acts for User:ann");

        clock.advanceMs(TimeUnit.MINUTES.toMillis(59));
        ask(request, asBroker, alter);
        assertThat(audited).hasSize(1);
        clock.advanceMs(TimeUnit.MINUTES.toMillis(1));
        ask(request, asBroker, alter);
        assertThat(audited).hasSize(2);
    }

    @Test
    void logsNeedOnlyTheRightToDescribeTheirTopic() {
        HostedLogsPart.Builder hostedLogs = given(HostedLogsPart.newBuilder());
        hostedLogs.getHostedLogsBuilder().addLogsBuilder().setTopic("open");
        hostedLogs.getHostedLogsBuilder().addLogsBuilder().setTopic(SECRET);

        assertThat(
                ask(NodeStatusRequest.newBuilder().addLogTopics("open").addLogTopics(SECRET).build(), ON_OPEN)
                        .get(HostedLogsPart.class).getHostedLogs().getLogsList())
                .extracting(HostedLog::getTopic).containsExactly("open");
    }

    @Test
    void eachRequestAboutAMirrorExceptItsDescriptionNeedsAlterAndIsAuditedWithoutSecrets() {
        MirrorTopicFilter all = MirrorTopicFilter.getDefaultInstance();
        for (MirrorRequest.Builder each : List.of(MirrorRequest.newBuilder().setCheck(Events.mirror("m")),
                MirrorRequest.newBuilder().setSynchronize(all),
                MirrorRequest.newBuilder().setListSourceOffsets(all),
                MirrorRequest.newBuilder()
                        .setChange(MirrorChange.newBuilder()
                                .setAlter(MirrorAlteration.newBuilder().setDefinition(Events.mirror("m")))),
                MirrorRequest.newBuilder().setChange(MirrorChange.newBuilder()
                        .setCreate(MirrorCreation.newBuilder().setDefinition(Events.mirror("m")))))) {
            NodeStatusRequest request = NodeStatusRequest.newBuilder().setMirror(each.setName("m")).build();
            assertThat(ask(request, DESCRIBE).node().getMissingRight()).endsWith("may not Alter the cluster");
            assertThat(handled).isEmpty();
            ask(request, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER));
            assertThat(handled).containsExactly(request.getMirror());
        }
        assertThat(audited).hasSize(5).asString().contains("mirror m", "source:9092")
                .doesNotContain("hunter2");
    }

    @Test
    void aRestoreNeedsAlterAndIsAuditedOnceAndOnlyBrokersMaySendSteps() {
        BackupPart.Builder backup = given(BackupPart.newBuilder());
        AccessRight alter = AccessRight.onCluster(AclOperation.ALTER);
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder();
        request.getBackupBuilder().getRestoreBuilder().setTopic("open");
        assertThat(ask(request.build(), DESCRIBE).node().getMissingRight())
                .endsWith("may not Alter the cluster");
        ask(request.build(), DESCRIBE, alter);
        request.getBackupBuilder().setPoll(true);
        ask(request.build(), DESCRIBE, alter);
        assertThat(audited).singleElement().asString().contains("restore", "open");

        request.getBackupBuilder().setPointStep(ByteString.EMPTY);
        assertThat(ask(request.build(), DESCRIBE, alter).node().getMissingRight()).contains("ClusterAction");

        request.getBackupBuilder().setStatus(true);
        backup.getBackupBuilder().getStatusBuilder().setProblem(SECRET + "-0 has no leader");
        assertThat(ask(request.build(), DESCRIBE).get(BackupPart.class).getBackup().getStatus().getProblem())
                .isEqualTo(VisibleStatus.WITHHELD);
    }

    @Test
    void aMirrorWithHiddenTopicsIsMarkedAsIncomplete() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setMirror(MirrorRequest.newBuilder().setDescribe(MirrorTopicFilter.getDefaultInstance()))
                .build();
        MirrorDescription.Builder mirror = given(MirrorPart.newBuilder()).getMirrorBuilder()
                .addMirrorsBuilder()
                .setDefinition(Events.mirror("m").setTopics("open|" + SECRET));
        for (String each : List.of("open", SECRET))
            mirror.addTopics(MirroredTopicDescription.newBuilder().setName(each))
                    .addPartitions(CopyProgress.newBuilder().setTopic(each))
                    .addFindings(MirrorFinding.newBuilder().setKind("topic").setName(each).setBlocking(true));
        assertThat(ask(request).get(MirrorPart.class).hasMirror()).isFalse();
        MirrorDescription shown = ask(request, DESCRIBE, ON_OPEN).get(MirrorPart.class).getMirror()
                .getMirrors(0);
        assertThat(shown.toString()).contains("open").doesNotContain(SECRET);
        assertThat(shown.getHasHiddenTopics()).isTrue();
        assertThat(shown.getFindingsList()).filteredOn(MirrorFinding::getBlocking).hasSize(2);
        assertThat(ask(request, DESCRIBE, ON_OPEN, GrantedRights.onTopic(AclOperation.DESCRIBE, SECRET)))
                .isEqualTo(unfiltered());
    }

    @Test
    void everybodyMayAskWhetherTheNodeIsReady() {
        assertThat(ask(OWN)).isEqualTo(
                StatusParts.EMPTY.with(NodeStatusResponse.newBuilder().setReady(true).setNodeId(3).build()));
    }

    @Test
    void moreNeedsARightToTheCluster() {
        assertThat(ask(CLUSTER).node().getMissingRight())
                .isEqualTo("User:ANONYMOUS may not Describe the cluster");
        assertThat(handled).isEmpty();
        assertThat(ask(CLUSTER, DESCRIBE).node().getVersion()).isEqualTo("1.0");
        assertThat(handled).isNotEmpty();
    }

    @Test
    void aScrubNeedsARightToChangeTheCluster() {
        assertThat(ask(SCRUB, DESCRIBE).node().getMissingRight())
                .isEqualTo("User:ANONYMOUS may not Alter the cluster");
        assertThat(handled).isEmpty();
        assertThat(ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER)).node().getMissingRight())
                .isEmpty();
        assertThat(handled).contains(SCRUB.getScrub());
        ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.CLUSTER_ACTION));
        assertThat(handled).contains(SCRUB.getScrub());
    }

    @Test
    void aScrubIsAuditedOnce() {
        ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER));
        ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER));
        assertThat(audited).singleElement().asString().endsWith("Scrub scrubs all topics");
    }

    @Test
    void topicsThatTheClientMayNotDescribeAreLeftOut() {
        TroublePart.Builder trouble = given(TroublePart.newBuilder());
        ScrubPart.Builder scrub = given(ScrubPart.newBuilder());
        RemoteStoragePart.Builder remoteStorage = given(RemoteStoragePart.newBuilder());
        BalancePart.Builder balance = given(BalancePart.newBuilder());
        for (String each : List.of("open", SECRET)) {
            trouble.addTroubledPartitions(TroubledPartition.newBuilder().setTopic(each));
            scrub.addDamagedReplicas(DamagedReplica.newBuilder().setTopic(each));
            remoteStorage.getRemoteStorageBuilder()
                    .addPartitions(TieredPartition.newBuilder().setTopic(each));
        }
        balance.setAutomaticBalance("cannot drain all replicas: " + SECRET + "-0 has no other broker.");
        scrub.setDamagedReplicaCount(2);
        remoteStorage.getRemoteStorageBuilder().setProblem("Failed to put a/" + SECRET + "/0");
        StatusParts response = ask(CLUSTER, DESCRIBE, ON_OPEN);
        assertThat(response.toString()).doesNotContain(SECRET);
        assertThat(response.get(TroublePart.class).getTroubledPartitionsList())
                .map(TroubledPartition::getTopic)
                .containsExactly("open");
        assertThat(response.get(RemoteStoragePart.class).getRemoteStorage().getPartitionsCount()).isOne();
        assertThat(response.get(RemoteStoragePart.class).getRemoteStorage().getProblem())
                .isEqualTo(VisibleStatus.WITHHELD);
        assertThat(response.get(ScrubPart.class).getDamagedReplicaCount())
                .as("damage is not taken for health").isEqualTo(2);
        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN, GrantedRights.onTopic(AclOperation.DESCRIBE, SECRET)))
                .isEqualTo(unfiltered());
    }

    @Test
    void countsDoNotShowWhetherAHiddenTopicExists() {
        ask(CLUSTER.toBuilder().addTopics(SECRET).build(), DESCRIBE);
        assertThat(handled).contains(List.of("")).asString().doesNotContain(SECRET);
    }

    @Test
    void aShareGroupNeedsItsOwnRightAndShowsOnlyVisibleTopics() {
        ShareGroupsPart.Builder shareGroups = given(ShareGroupsPart.newBuilder());
        NodeStatusRequest request = NodeStatusRequest.newBuilder().addShareGroups("jobs").build();
        assertThat(ask(request).node().getMissingRight()).endsWith("may not Describe group jobs");
        ask(request, DESCRIBE);
        assertThat(handled).containsExactly(List.of());
        ShareGroupStatus.Builder visible = ShareGroupStatus.newBuilder().setGroup("jobs").setPartitionCount(1)
                .addPartitions(SharePartitionStatus.newBuilder().setTopic("open"));
        shareGroups.addShareGroups(visible.clone().setPartitionCount(2)
                .addPartitions(SharePartitionStatus.newBuilder().setTopic(SECRET)));
        assertThat(ask(request, ON_OPEN, new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "jobs"))
                .get(ShareGroupsPart.class).getShareGroupsList()).containsExactly(visible.build());
    }

    @Test
    void theKeyThatBlocksAShareGroupNeedsTheRightToReadItsTopic() {
        BlockedKeyStatus hidden = BlockedKeyStatus.newBuilder().setOffset(7).setWaiting(3).build();
        BlockedKeyStatus named = hidden.toBuilder().setKey(ByteString.copyFromUtf8("alice")).setKeyBytes(5)
                .build();
        given(ShareGroupsPart.newBuilder()).addShareGroups(ShareGroupStatus.newBuilder().setGroup("jobs")
                .addPartitions(SharePartitionStatus.newBuilder().setTopic("open").addBlockedKeys(named)));
        NodeStatusRequest request = NodeStatusRequest.newBuilder().addShareGroups("jobs").build();
        AccessRight onGroup = new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "jobs");

        assertThat(
                ask(request, ON_OPEN, onGroup).get(ShareGroupsPart.class).getShareGroups(0).getPartitions(0)
                        .getBlockedKeysList())
                .containsExactly(hidden);
        assertThat(
                ask(request, ON_OPEN, onGroup, new AccessRight(AclOperation.READ, ResourceType.TOPIC, "open"))
                        .get(ShareGroupsPart.class).getShareGroups(0).getPartitions(0).getBlockedKeysList())
                .containsExactly(named);
    }

    @Test
    void throttledClientsNeedTheRightToDescribeQuotas() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder().setIncludeThrottled(true).build();
        assertThat(ask(request, DESCRIBE).node().getMissingRight())
                .endsWith("may not DescribeConfigs the cluster");
        assertThat(handled).isEmpty();
        ask(request, DESCRIBE, AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS));
        assertThat(handled).containsExactly(true);
    }

    @Test
    void aWriterThatIsHeldBackIsNamedOnlyToThoseWhoMayListClients() {
        WritersPart.Builder writers = given(WritersPart.newBuilder());
        serve(new BackpressureService(services.get().replicas().host()).operations());
        writers.addHeldBackPartitionsBuilder().setTopic("open").setHeaviestWriter("loader");
        writers.addHeldBackPartitionsBuilder().setTopic(SECRET).setHeaviestWriter("accountant");

        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN).toString()).contains("open").doesNotContain("loader",
                "accountant", SECRET);
        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN, AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS))
                .toString())
                .contains("loader").doesNotContain("accountant", SECRET);
    }
}
