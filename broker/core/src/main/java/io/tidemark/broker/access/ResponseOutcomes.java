package io.tidemark.broker.access;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.QuotaEntity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UnregisterControllerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/** Finds the outcome of each change of a request in its response. Used by one thread. */
final class ResponseOutcomes {
    private static final AuditResource WHOLE_REQUEST = new AuditResource("request", "");

    /** The errors by resource, or by the index of the change if the response names no resources. */
    private final Map<Object, List<ApiError>> errors = new HashMap<>();
    private int nextIndex;

    private ResponseOutcomes(ApiMessage response) {
        addOfTopics(response);
        addOfPartitions(response);
        addOfSettings(response);
        addOfGroups(response);
        addOfNodes(response);
    }

    /** Returns the changes that a request has named, in their order, with their outcomes. */
    static List<AuditDraft> apply(List<AuditDraft> requested, ApiMessage response) {
        ResponseOutcomes outcomes = new ResponseOutcomes(response);
        return IntStream.range(0, requested.size())
                .mapToObj(i -> requested.get(i).withErrors(outcomes.of(i, requested.get(i).entry())))
                .toList();
    }

    private List<ApiError> of(int index, AuditEntry change) {
        String topic = change.details().get(AuditEntry.TOPIC);
        return Stream.of(WHOLE_REQUEST, index, topic == null ? change.resource() : AuditResource.topic(topic))
                .map(errors::get).filter(Objects::nonNull).findFirst().orElse(List.of());
    }

    private void add(Object key, short code, @Nullable String message) {
        errors.computeIfAbsent(key, _ -> new ArrayList<>()).add(new ApiError(code, message));
    }

    private void addNext(short code, @Nullable String message) {
        add(nextIndex++, code, message);
    }

    private void addTopic(String name, short code, @Nullable String message) {
        add(AuditResource.topic(name), code, message);
    }

    private void addOverall(short code, @Nullable String message) {
        if (code != Errors.NONE.code())
            add(WHOLE_REQUEST, code, message);
    }

    private void addOfTopics(ApiMessage response) {
        switch (response) {
            case CreateTopicsResponseData it ->
                it.topics().forEach(each -> addTopic(each.name(), each.errorCode(), each.errorMessage()));
            case CreatePartitionsResponseData it ->
                it.results().forEach(each -> addTopic(each.name(), each.errorCode(), each.errorMessage()));
            case DeleteTopicsResponseData it -> it.responses()
                    .forEach(
                            each -> Stream.of(each.name(), each.topicId().toString()).filter(Objects::nonNull)
                                    .forEach(name -> addTopic(name, each.errorCode(), each.errorMessage())));
            default -> {
            }
        }
    }

    private void addOfPartitions(ApiMessage response) {
        switch (response) {
            case AlterPartitionReassignmentsResponseData it -> {
                addOverall(it.errorCode(), it.errorMessage());
                it.responses().forEach(topic -> topic.partitions()
                        .forEach(each -> addTopic(topic.name(), each.errorCode(), each.errorMessage())));
            }
            case ElectLeadersResponseData it -> {
                addOverall(it.errorCode(), null);
                it.replicaElectionResults().forEach(topic -> topic.partitionResult().stream()
                        .filter(each -> each.errorCode() != Errors.ELECTION_NOT_NEEDED.code())
                        .forEach(each -> {
                            addTopic(topic.topic(), each.errorCode(), each.errorMessage());
                            add(AuditResource.CLUSTER, each.errorCode(), each.errorMessage());
                        }));
            }
            case DeleteRecordsResponseData it -> it.topics().forEach(
                    topic -> topic.partitions()
                            .forEach(each -> addTopic(topic.name(), each.errorCode(), null)));
            case AlterReplicaLogDirsResponseData it -> it.results().forEach(topic -> topic.partitions()
                    .forEach(each -> addTopic(topic.topicName(), each.errorCode(), null)));
            case WriteTxnMarkersResponseData it -> it.markers().forEach(marker -> marker.topics().forEach(
                    topic -> topic.partitions()
                            .forEach(each -> addTopic(topic.name(), each.errorCode(), null))));
            default -> {
            }
        }
    }

    private void addOfSettings(ApiMessage response) {
        switch (response) {
            case AlterConfigsResponseData it -> it.responses()
                    .forEach(each -> add(ForwardedChange.resource(each.resourceType(), each.resourceName()),
                            each.errorCode(), each.errorMessage()));
            case IncrementalAlterConfigsResponseData it -> it.responses()
                    .forEach(each -> add(ForwardedChange.resource(each.resourceType(), each.resourceName()),
                            each.errorCode(), each.errorMessage()));
            case AlterClientQuotasResponseData it -> it.entries().forEach(entry -> add(
                    ForwardedChange.quotaOf(entry.entity().stream()
                            .map(each -> new QuotaEntity.Part(each.entityType(), each.entityName()))),
                    entry.errorCode(), entry.errorMessage()));
            case UpdateFeaturesResponseData it -> {
                addOverall(it.errorCode(), it.errorMessage());
                it.results().forEach(
                        each -> add(AuditResource.feature(each.feature()), each.errorCode(),
                                each.errorMessage()));
            }
            case CreateAclsResponseData it ->
                it.results().forEach(each -> addNext(each.errorCode(), each.errorMessage()));
            case DeleteAclsResponseData it ->
                it.filterResults().forEach(each -> addNext(each.errorCode(), each.errorMessage()));
            case AlterUserScramCredentialsResponseData it -> it.results()
                    .forEach(each -> add(AuditResource.user(each.user()), each.errorCode(),
                            each.errorMessage()));
            default -> {
            }
        }
    }

    private void addOfGroups(ApiMessage response) {
        switch (response) {
            case DeleteGroupsResponseData it ->
                it.results()
                        .forEach(each -> add(AuditResource.group(each.groupId()), each.errorCode(), null));
            case OffsetDeleteResponseData it -> {
                addOverall(it.errorCode(), null);
                it.topics().forEach(topic -> topic.partitions()
                        .forEach(each -> addTopic(topic.name(), each.errorCode(), null)));
            }
            case AlterShareGroupOffsetsResponseData it -> {
                addOverall(it.errorCode(), it.errorMessage());
                it.responses().forEach(topic -> topic.partitions()
                        .forEach(each -> addTopic(topic.topicName(), each.errorCode(), each.errorMessage())));
            }
            case DeleteShareGroupOffsetsResponseData it -> {
                addOverall(it.errorCode(), it.errorMessage());
                it.responses()
                        .forEach(each -> addTopic(each.topicName(), each.errorCode(), each.errorMessage()));
            }
            default -> {
            }
        }
    }

    private void addOfNodes(ApiMessage response) {
        switch (response) {
            case AddRaftVoterResponseData it -> addOverall(it.errorCode(), it.errorMessage());
            case RemoveRaftVoterResponseData it -> addOverall(it.errorCode(), it.errorMessage());
            case UnregisterBrokerResponseData it -> addOverall(it.errorCode(), it.errorMessage());
            case UnregisterControllerResponseData it -> addOverall(it.errorCode(), it.errorMessage());
            default -> {
            }
        }
    }
}
