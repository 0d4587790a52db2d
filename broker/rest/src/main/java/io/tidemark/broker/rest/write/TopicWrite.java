package io.tidemark.broker.rest.write;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of one request with acks=all. A worker gives them their partitions, and the event loop then runs a
 * {@link PartitionWrite} for each of these.
 */
final class TopicWrite {
    private final Gateway gateway;
    private final TopicQuery topic;
    private final @Nullable RequestDigest digest;
    private final long startMs;

    /** @param digest null if the request has no idempotency key */
    TopicWrite(Gateway gateway, TopicQuery topic, @Nullable RequestDigest digest) {
        this.gateway = gateway;
        this.topic = topic;
        this.digest = digest;
        startMs = gateway.nowMs();
    }

    /** Gives each record its result. Fails only if nothing was sent. */
    CompletableFuture<Void> write(List<OutgoingRecord> records) {
        boolean hasKeyless = records.stream()
                .anyMatch(each -> each.partition == SubmittedRecord.ANY_PARTITION && each.key == null);
        return gateway.retrying(topic, route -> {
            // A route is up to a second old, and a new topic may have taken the name since.
            if (leaderOf(route, 0).isEmpty())
                throw RestError.unavailable("The " + topic + " was deleted.");
            return completedFuture(Map.entry(route, hasKeyless ? keylessPartition(route) : 0));
        }).thenComposeAsync(placed -> send(records, placed.getKey(), placed.getValue()), gateway.workers());
    }

    private OptionalInt leaderOf(TopicRoute route, int partition) {
        return gateway.leaders().apply(new TopicIdPartition(route.id(), partition, route.name()));
    }

    private int keylessPartition(TopicRoute route) {
        return digest != null ? digest.keylessPartition(route.partitions().size())
                : gateway.turns().next(route, partition -> leaderOf(route, partition)
                        .orElse(PartitionImage.NO_LEADER) != PartitionImage.NO_LEADER);
    }

    private CompletableFuture<Void> send(List<OutgoingRecord> records, TopicRoute route, int keyless) {
        WriteRequests requests = new WriteRequests(gateway, topic.user(), route.id(), startMs);
        Collection<PartitionWrite> writes = assign(records, route, keyless, requests);
        return gateway.onLoop(() -> requests.together(() -> CompletableFuture
                .allOf(writes.stream().map(PartitionWrite::write).toArray(CompletableFuture<?>[]::new))));
    }

    /** A key gets the partition that Java's producer gives it. */
    private Collection<PartitionWrite> assign(List<OutgoingRecord> records, TopicRoute route, int keyless,
            WriteRequests requests) {
        Map<Integer, PartitionWrite> writes = new HashMap<>();
        for (int i = 0; i < records.size(); i++) {
            OutgoingRecord record = records.get(i);
            if (record.partition != SubmittedRecord.ANY_PARTITION)
                route.partition(record.partition);
            else
                record.partition = record.key == null ? keyless
                        : Utils.toPositive(Utils.murmur2(Utils.toArray(record.key)))
                                % route.partitions().size();
            writes.computeIfAbsent(record.partition, partition -> new PartitionWrite(gateway, requests,
                    new TopicIdPartition(route.id(), partition, route.name()), digest)).add(record, i);
        }
        return writes.values();
    }
}
