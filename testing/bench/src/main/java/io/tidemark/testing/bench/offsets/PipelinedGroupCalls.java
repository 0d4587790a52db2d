package io.tidemark.testing.bench.offsets;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends one kind of request to group coordinators, and repeats it while they load.
 *
 * @param errorCode finds the error of a response
 * @param <R> the response
 */
record PipelinedGroupCalls<R extends ApiMessage>(ApiKeys key, int version, ToIntFunction<R> errorCode) {
    /** The most requests that are sent at once. */
    static final int IN_FLIGHT = 100;

    /** One of this many groups is verified. A prime, so that the sample has groups of all coordinators. */
    static final int SAMPLE_INTERVAL = 97;

    private static final int RETRY_MS = 20;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final Set<Errors> RETRIABLE = Set.of(Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE);

    /** Returns how many groups ListGroups has. */
    static int countGroups(RawKafkaClient node) throws Exception {
        return new PipelinedGroupCalls<ListGroupsResponseData>(ApiKeys.LIST_GROUPS, 4,
                ListGroupsResponseData::errorCode)
                .send(node, List.of(new ListGroupsRequestData()), Errors.NONE).getFirst().groups().size();
    }

    static String groupId(int number) {
        return "order-service-" + number;
    }

    /** Returns a response for each request; fails unless it has no error or the tolerated one. */
    List<R> send(RawKafkaClient node, List<? extends ApiMessage> requests, Errors tolerated)
            throws Exception {
        long since = System.nanoTime();
        List<R> responses = node.pipeline(key, (short) version, requests);
        for (int i = 0; i < responses.size(); i++) {
            for (int attempt = 0; RETRIABLE.contains(error(responses.get(i)))
                    && System.nanoTime() - since < PATIENCE_NANOS; attempt++) {
                if (attempt > 0)
                    Pause.ms(RETRY_MS);
                responses.set(i, node.call(key, (short) version, requests.get(i)));
            }
            Errors error = error(responses.get(i));
            if (error != Errors.NONE && error != tolerated)
                throw new AssertionError(key.name + " failed with " + error);
        }
        return responses;
    }

    Errors error(R response) {
        return Errors.forCode((short) errorCode.applyAsInt(response));
    }
}
