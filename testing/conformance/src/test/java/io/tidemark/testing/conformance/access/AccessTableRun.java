package io.tidemark.testing.conformance.access;

import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.conformance.access.AccessRequest.Sender;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Prepares one node, lets all principals send all requests to it, and returns the answers. Used by one thread. */
final class AccessTableRun implements AutoCloseable {
    private static final int TIMEOUT_MS = 30_000;
    private static final int ATTEMPTS = 600;
    private static final int PAUSE_MS = 50;
    private static final List<String> RETRIABLE = List.of("COORDINATOR_LOAD_IN_PROGRESS",
            "NOT_ENOUGH_REPLICAS",
            "CONCURRENT_TRANSACTIONS", "COORDINATOR_NOT_AVAILABLE", "NOT_COORDINATOR");
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    private final Map<String, RawKafkaClient> clients = new LinkedHashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final AccessTable table = new AccessTable();

    private AccessTableRun(InetSocketAddress node) throws Exception {
        await("the node accepts connections", () -> accepts(node));
        for (String each : TestPrincipals.ALL.keySet())
            clients.put(each, login(node, each));
    }

    /** Returns the requests, except those that create and delete topics. */
    static List<AccessRequest> requests() {
        return Stream.of(TopicAccess.reading(), ConfigAccess.all(), ClusterAccess.all(), GroupAccess.all(),
                TransactionAccess.all(), ShareStateAccess.all(), RecordAccess.all(), ShareGroupAccess.all(),
                StreamsGroupAccess.all()).flatMap(List::stream).toList();
    }

    /** Runs all requests against a node that has just been started. */
    static AccessTable of(InetSocketAddress node) throws Exception {
        try (AccessTableRun run = new AccessTableRun(node)) {
            run.createTopics(List.of(TestPrincipals.TOPIC, TestPrincipals.OTHER_TOPIC));
            run.createAcls();
            run.createGroupsAndTransactions();
            run.sendAll(requests());
            run.createTopics(run.clients.keySet().stream()
                    .flatMap(each -> List.of(TestPrincipals.OLD_TOPIC + each,
                            TestPrincipals.OLD_TOPIC + "2-" + each).stream())
                    .toList());
            run.sendAll(TopicAccess.changing());
            return run.table;
        }
    }

    private static boolean accepts(InetSocketAddress node) {
        try {
            new RawKafkaClient(node, TIMEOUT_MS).close();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static RawKafkaClient login(InetSocketAddress node, String name) throws Exception {
        RawKafkaClient client = new RawKafkaClient(node, TIMEOUT_MS);
        client.call(ApiKeys.SASL_HANDSHAKE, (short) 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
        byte[] token = ("\0" + name + "\0" + name).getBytes(StandardCharsets.UTF_8);
        SaslAuthenticateResponseData response = client.call(ApiKeys.SASL_AUTHENTICATE, (short) 2,
                new SaslAuthenticateRequestData().setAuthBytes(token));
        if (response.errorCode() != Errors.NONE.code())
            throw new IOException(name + " cannot log in: " + response.errorMessage());
        return client;
    }

    // ---- preparation

    private RawKafkaClient admin() {
        return client(TestPrincipals.ADMIN);
    }

    private interface Attempt {
        boolean succeeds() throws IOException;
    }

    private static void await(String what, Attempt attempt) throws Exception {
        for (int i = 0; !attempt.succeeds(); i++) {
            if (i == ATTEMPTS || NEVER.await(PAUSE_MS, TimeUnit.MILLISECONDS))
                throw new AssertionError("Timed out waiting until " + what);
        }
    }

    private void createTopics(List<String> names) throws Exception {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        for (String each : names)
            request.topics().add(
                    new CreatableTopic().setName(each).setNumPartitions(1).setReplicationFactor((short) 1));
        CreateTopicsResponseData response = admin().call(ApiKeys.CREATE_TOPICS, (short) 7, request);
        response.topics().forEach(each -> topicIds.put(each.name(), each.topicId()));
        await("the topics have leaders", () -> {
            MetadataResponseData metadata = admin().call(ApiKeys.METADATA, (short) 12,
                    new MetadataRequestData().setTopics(null));
            return metadata.topics().stream().filter(each -> names.contains(each.name()))
                    .filter(each -> each.partitions().stream().allMatch(part -> part.errorCode() == 0))
                    .count() == names
                            .size();
        });
    }

    private void createAcls() throws Exception {
        List<AclCreation> acls = TestPrincipals.ALL.values().stream().flatMap(List::stream).toList();
        CreateAclsResponseData response = admin().call(ApiKeys.CREATE_ACLS, (short) 3,
                new CreateAclsRequestData().setCreations(acls));
        if (response.results().stream().anyMatch(each -> each.errorCode() != Errors.NONE.code()))
            throw new AssertionError("not all ACLs are created: " + response);
        DescribeAclsRequestData all = new DescribeAclsRequestData()
                .setResourceTypeFilter(ResourceType.ANY.code())
                .setResourceNameFilter(null).setPatternTypeFilter(PatternType.ANY.code())
                .setPrincipalFilter(null)
                .setHostFilter(null).setOperation(AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code());
        await("the ACLs count", () -> {
            DescribeAclsResponseData described = admin().call(ApiKeys.DESCRIBE_ACLS, (short) 3, all);
            return described.resources().stream().mapToInt(each -> each.acls().size()).sum() == acls.size();
        });
    }

    private void createGroupsAndTransactions() throws Exception {
        for (String group : List.of(TestPrincipals.GROUP, TestPrincipals.OTHER_GROUP))
            await("group " + group + " has offsets", () -> {
                findCoordinator(CoordinatorType.GROUP, group);
                OffsetCommitResponseData response = admin().call(ApiKeys.OFFSET_COMMIT, (short) 9,
                        GroupAccess.commit(new Sender(TestPrincipals.ADMIN, topicIds), 9, group));
                return response.topics().stream().filter(each -> each.name().equals(TestPrincipals.TOPIC))
                        .allMatch(each -> each.partitions().getFirst().errorCode() == Errors.NONE.code());
            });
        for (String each : List.of(TestPrincipals.TRANSACTIONAL_ID, TestPrincipals.OTHER_TRANSACTIONAL_ID))
            await(each + " has a producer id", () -> {
                findCoordinator(CoordinatorType.TRANSACTION, each);
                InitProducerIdResponseData response = admin().call(ApiKeys.INIT_PRODUCER_ID, (short) 5,
                        new InitProducerIdRequestData().setTransactionalId(each)
                                .setTransactionTimeoutMs(TIMEOUT_MS));
                return response.errorCode() == Errors.NONE.code();
            });
    }

    /** Finds a coordinator; the first request creates the topic in which the coordinators keep their state. */
    private void findCoordinator(CoordinatorType type, String key) throws IOException {
        admin().call(ApiKeys.FIND_COORDINATOR, (short) 4,
                new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key)));
    }

    // ---- requests

    /** Sends each request as all principals at once; and again, as clients do, where the node asks for patience. */
    private void sendAll(List<AccessRequest> requests) throws Exception {
        for (AccessRequest request : requests) {
            for (String each : clients.keySet())
                send(each, request);
            for (String each : clients.keySet())
                table.add(request.toString(), each, receive(each, request));
            for (String each : clients.keySet())
                await(each + " gets an answer to " + request, () -> !asksForPatience(each, request));
        }
    }

    /** Repeats a request whose last answer was a retriable error. */
    private boolean asksForPatience(String principal, AccessRequest request) throws IOException {
        String answer = table.of(request.toString()).getOrDefault(principal, "");
        if (RETRIABLE.stream().noneMatch(answer::contains))
            return false;
        send(principal, request);
        table.add(request.toString(), principal, receive(principal, request));
        return true;
    }

    private RawKafkaClient client(String principal) {
        RawKafkaClient client = clients.get(principal);
        if (client == null)
            throw new IllegalStateException("nobody is " + principal);
        return client;
    }

    private void send(String principal, AccessRequest request) throws IOException {
        client(principal).send(request.key(), request.version(),
                request.body().of(new Sender(principal, topicIds)));
    }

    private String receive(String principal, AccessRequest request) {
        try {
            ApiMessage response = client(principal).receive(request.key(), request.version());
            return new VisibleAnswer(new Sender(principal, topicIds)).format(response, request.version());
        } catch (IOException | ReflectiveOperationException e) {
            throw new AssertionError(principal + " gets no answer to " + request, e);
        }
    }

    @Override
    public void close() throws IOException {
        for (RawKafkaClient each : clients.values())
            each.close();
    }
}
