package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/**
 * Rules out the topics in which a boolean config is not true. It asks a broker for that config alone, whereas Kafka's
 * admin client would fetch all configs of each topic. A topic stays whenever there is no clear answer, so the caller
 * describes those that are left with the admin client, which retries and reports errors.
 */
public final class TopicFlagFilter {
    static final int TOPICS_PER_REQUEST = 5_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Sends a request to a broker, once. */
    interface Broker {
        DescribeConfigsResponse describe(DescribeConfigsRequest request) throws CommandException;
    }

    private TopicFlagFilter() {}

    /** Returns those of the topics in which the flag may be true. */
    public static List<String> candidates(ClusterClient client, Collection<String> topics, String flag)
            throws CommandException {
        Node broker = client.brokers().stream().findAny().orElse(null);
        return broker == null ? List.copyOf(topics)
                : candidates(request -> (DescribeConfigsResponse) client.send(broker, request, TIMEOUT),
                        List.copyOf(topics), flag);
    }

    static List<String> candidates(Broker broker, List<String> topics, String flag) {
        Set<String> ruledOut = new HashSet<>();
        try {
            for (int from = 0; from < topics.size(); from += TOPICS_PER_REQUEST) {
                List<String> some = topics.subList(from, Math.min(topics.size(), from + TOPICS_PER_REQUEST));
                broker.describe(UnlistedTopicConfigs.request(some, List.of(flag), false)).data().results()
                        .stream().filter(each -> lacks(each, flag))
                        .forEach(each -> ruledOut.add(each.resourceName()));
            }
        } catch (CommandException unanswered) {
            // The remaining topics stay candidates.
        }
        return topics.stream().filter(each -> !ruledOut.contains(each)).toList();
    }

    private static boolean lacks(DescribeConfigsResult topic, String flag) {
        return topic.errorCode() == Errors.NONE.code() && topic.configs().stream()
                .noneMatch(each -> each.name().equals(flag) && Boolean.parseBoolean(each.value()));
    }
}
