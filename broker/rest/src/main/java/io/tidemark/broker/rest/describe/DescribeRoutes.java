package io.tidemark.broker.rest.describe;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes the cluster and its topics. Safe on any thread. */
public record DescribeRoutes(Gateway gateway, String clusterId) {
    private static final short DESCRIBE_CONFIGS_VERSION = 4;

    public static CompletableFuture<HttpReply> openApi() {
        try (InputStream file = Objects
                .requireNonNull(DescribeRoutes.class.getResourceAsStream("openapi.json"))) {
            return completedFuture(new HttpReply(JsonReplies.OK, Map.of("Content-Type", JsonReplies.JSON),
                    ByteBuffer.wrap(file.readAllBytes())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public CompletableFuture<HttpReply> clusters(RestCall call) {
        return completedFuture(JsonReplies.ok(json -> {
            json.writeStartObject();
            json.writeStringField("kind", "KafkaClusterList");
            writeMetadata(json, "/v3/clusters", "next", null);
            json.writeArrayFieldStart("data");
            writeCluster(json);
            json.writeEndArray();
            json.writeEndObject();
        }));
    }

    public CompletableFuture<HttpReply> cluster(RestCall call) {
        call.requireCluster(clusterId);
        return completedFuture(JsonReplies.ok(this::writeCluster));
    }

    private void writeCluster(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeStringField("kind", "KafkaCluster");
        writeMetadata(json, "/v3/clusters/" + clusterId, "resource_name", "crn:///kafka=" + clusterId);
        json.writeStringField("cluster_id", clusterId);
        json.writeEndObject();
    }

    /** Writes the object that clients generated from Confluent's description of v3 require. */
    private static void writeMetadata(JsonGenerator json, String self, String name,
            @Nullable String value) throws IOException {
        json.writeObjectFieldStart("metadata");
        json.writeStringField("self", self);
        json.writeStringField(name, value);
        json.writeEndObject();
    }

    public CompletableFuture<HttpReply> brokers(RestCall call) {
        return reply(gateway.metadata(call.user(), List.of()), cluster -> json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("brokers");
            for (MetadataResponseBroker each : cluster.brokers())
                json.writeNumber(each.nodeId());
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    public CompletableFuture<HttpReply> topics(RestCall call) {
        return reply(gateway.metadata(call.user(), null), cluster -> json -> {
            json.writeStartArray();
            for (MetadataResponseTopic each : cluster.topics()) {
                if (!each.isInternal())
                    json.writeString(each.name());
            }
            json.writeEndArray();
        });
    }

    public CompletableFuture<HttpReply> topic(RestCall call) {
        return route(call).thenCompose(topic -> reply(configs(call), configs -> json -> {
            json.writeStartObject();
            json.writeStringField("name", topic.name());
            writeConfigs(json, configs);
            json.writeFieldName("partitions");
            writePartitions(json, topic);
            json.writeEndObject();
        }));
    }

    private CompletableFuture<DescribeConfigsResult> configs(RestCall call) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource().setResourceName(call.topic())
                        .setResourceType(ConfigResource.Type.TOPIC.id()).setConfigurationKeys(null)));
        return gateway.call(call.user(), gateway.nodeId(), DESCRIBE_CONFIGS_VERSION, request,
                DescribeConfigsResponseData.class).thenApply(response -> response.results().getFirst());
    }

    /** A user who may describe the topic, but not its configs, gets the rest. */
    private static void writeConfigs(JsonGenerator json, DescribeConfigsResult result) throws IOException {
        if (result.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code())
            return;
        RestError.check(result.errorCode(), result.errorMessage());
        json.writeObjectFieldStart("configs");
        for (DescribeConfigsResourceResult each : result.configs())
            json.writeStringField(each.name(), each.value());
        json.writeEndObject();
    }

    public CompletableFuture<HttpReply> partitions(RestCall call) {
        return reply(route(call), topic -> json -> writePartitions(json, topic));
    }

    public CompletableFuture<HttpReply> partition(RestCall call) {
        return reply(route(call), topic -> json -> writePartition(json, topic.partition(call.partition())));
    }

    private CompletableFuture<TopicRoute> route(RestCall call) {
        return gateway.route(TopicQuery.byName(call.user(), call.topic()));
    }

    private <T> CompletableFuture<HttpReply> reply(CompletableFuture<T> found,
            Function<T, JsonReplies.JsonContent> content) {
        return found.thenApplyAsync(content.andThen(JsonReplies::ok), gateway.workers());
    }

    private static void writePartitions(JsonGenerator json, TopicRoute topic) throws IOException {
        json.writeStartArray();
        for (MetadataResponsePartition each : topic.partitions())
            writePartition(json, each);
        json.writeEndArray();
    }

    private static void writePartition(JsonGenerator json,
            MetadataResponsePartition partition) throws IOException {
        json.writeStartObject();
        json.writeNumberField("partition", partition.partitionIndex());
        json.writeNumberField("leader", partition.leaderId());
        json.writeArrayFieldStart("replicas");
        for (int each : partition.replicaNodes()) {
            json.writeStartObject();
            json.writeNumberField("broker", each);
            json.writeBooleanField("leader", each == partition.leaderId());
            json.writeBooleanField("in_sync", partition.isrNodes().contains(each));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
