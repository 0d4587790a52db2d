package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.transaction.partition.MarkerAppends;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * WriteTxnMarkers (key 27), versions 1 and 2: writes the markers that end transactions to partitions which this
 * broker leads. Sent by transaction coordinators, and by administrators to abort a hanging transaction (KIP-664). The
 * response is sent when all markers are committed or have failed.
 */
public record WriteTxnMarkersApi(MarkerAppends markers)
        implements
            ApiHandler<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> {
    /** One marker for one partition, and its result in the response. */
    private record MarkerAppend(TopicPartition partition, TransactionEnd end,
            WritableTxnMarkerPartitionResult result) {}

    @Override
    public ApiKeys key() {
        return ApiKeys.WRITE_TXN_MARKERS;
    }

    /** Needs ClusterAction, which brokers have, or Alter on the cluster, for administrators. */
    @Override
    public AccessRule<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> accessRule() {
        return (request, access) -> {
            AccessRight clusterAction = AccessRight.onCluster(AclOperation.CLUSTER_ACTION);
            return access.quietly().mayOnCluster(AclOperation.ALTER) || access.has(clusterAction)
                    ? new AccessDecision.Granted<>()
                    : RequiredRights.refusal(request, access, clusterAction);
        };
    }

    @Override
    public Optional<AuditRule<WriteTxnMarkersRequestData>> auditRule() {
        return Optional.of(new MarkerAudit());
    }

    @Override
    public boolean isInterBroker(ApiRequest<WriteTxnMarkersRequestData> request) {
        return true;
    }

    @Override
    public void handle(ApiRequest<WriteTxnMarkersRequestData> request,
            Responder<WriteTxnMarkersResponseData> responder) {
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        List<MarkerAppend> appends = new ArrayList<>();
        for (WritableTxnMarker marker : request.body().markers())
            response.markers().add(read(marker, appends));
        FanOut.<MarkerAppend, Errors>run(appends,
                (each, callback) -> markers.append(each.partition(), each.end(), callback),
                errors -> {
                    for (int i = 0; i < errors.size(); i++)
                        appends.get(i).result().setErrorCode(ofPartition(errors.get(i)).code());
                    for (WritableTxnMarkerResult each : response.markers())
                        each.topics().forEach(topic -> topic.unknownTaggedFields()
                                .addAll(markers.resultFields(topic.name())));
                    responder.respond(response);
                });
    }

    /** Replaces the errors of a group coordinator, which the admin client does not retry in this response. */
    private static Errors ofPartition(Errors error) {
        return switch (error) {
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE ->
                Errors.NOT_LEADER_OR_FOLLOWER;
            default -> error;
        };
    }

    /** Adds a marker's results to the response, and its appends to {@code appends}. */
    private static WritableTxnMarkerResult read(WritableTxnMarker marker, List<MarkerAppend> appends) {
        TransactionEnd end = new TransactionEnd(marker.producerId(), marker.producerEpoch(),
                marker.transactionResult(), marker.coordinatorEpoch(), marker.transactionVersion());
        WritableTxnMarkerResult markerResult = new WritableTxnMarkerResult()
                .setProducerId(marker.producerId());
        for (WritableTxnMarkerTopic topic : marker.topics()) {
            WritableTxnMarkerTopicResult topicResult = new WritableTxnMarkerTopicResult()
                    .setName(topic.name());
            markerResult.topics().add(topicResult);
            for (int partition : topic.partitionIndexes()) {
                WritableTxnMarkerPartitionResult result = new WritableTxnMarkerPartitionResult()
                        .setPartitionIndex(partition);
                topicResult.partitions().add(result);
                appends.add(new MarkerAppend(new TopicPartition(topic.name(), partition), end, result));
            }
        }
        return markerResult;
    }

    /** Operators abort transactions by this key; for brokers it is routine. */
    static final class MarkerAudit implements AuditRule<WriteTxnMarkersRequestData> {
        @Override
        public Stream<AuditDraft> requested(WriteTxnMarkersRequestData request) {
            return request.markers().stream()
                    .flatMap(marker -> marker.topics().stream()
                            .map(each -> AuditDraft.change(AuditResource.topic(each.name()),
                                    "%s the transaction of producer %d in [%s %s]".formatted(
                                            marker.transactionResult() ? "commits" : "aborts",
                                            marker.producerId(), each.name(), each.partitionIndexes()))));
        }

        @Override
        public boolean isRoutine(ApiRequest<WriteTxnMarkersRequestData> request, ClientAccess access) {
            return BrokerLink.CLIENT_ID.equals(request.clientId())
                    && access.quietly().mayOnCluster(AclOperation.CLUSTER_ACTION);
        }
    }
}
