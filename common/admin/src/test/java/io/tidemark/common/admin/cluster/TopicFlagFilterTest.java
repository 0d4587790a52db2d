package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.junit.jupiter.api.Test;

class TopicFlagFilterTest {
    private static final String FLAG = "scheduler.enable";

    private final List<DescribeConfigsRequest> requests = new ArrayList<>();

    /** Answers for each topic as its name says. */
    private DescribeConfigsResponse describe(DescribeConfigsRequest request) {
        requests.add(request);
        return new DescribeConfigsResponse(new DescribeConfigsResponseData().setResults(request.data()
                .resources().stream().filter(each -> !each.resourceName().equals("omitted"))
                .map(each -> result(each.resourceName())).toList()));
    }

    private static DescribeConfigsResult result(String topic) {
        DescribeConfigsResult result = new DescribeConfigsResult().setResourceName(topic);
        return switch (topic) {
            case "true", "false" ->
                result.setConfigs(List.of(new DescribeConfigsResourceResult().setName(FLAG).setValue(topic)));
            case "refused" -> result.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
            default -> result;
        };
    }

    @Test
    void onlyAClearAnswerRulesATopicOut() {
        assertThat(TopicFlagFilter.candidates(this::describe,
                List.of("true", "false", "without", "refused", "omitted"), FLAG))
                .containsExactly("true", "refused", "omitted");
        assertThat(requests.getFirst().data().resources())
                .allSatisfy(each -> assertThat(each.configurationKeys()).containsExactly(FLAG));
    }

    @Test
    void theTopicsStayFromTheFirstRequestThatFails() {
        int perRequest = TopicFlagFilter.TOPICS_PER_REQUEST;
        List<String> topics = IntStream.rangeClosed(0, 2 * perRequest).mapToObj(each -> "t" + each).toList();

        List<String> left = TopicFlagFilter.candidates(request -> {
            if (!requests.isEmpty())
                throw new CommandException("it did not answer in time");
            return describe(request);
        }, topics, FLAG);

        assertThat(left).isEqualTo(topics.subList(perRequest, topics.size()));
    }
}
