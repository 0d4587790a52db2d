package io.tidemark.common.admin.cluster;

import com.google.protobuf.Message;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What all brokers answer to one request.
 *
 * @param missing a sentence for each broker whose part is missing
 */
public record BrokerAnswers<P>(SortedMap<Integer, P> byBroker, List<String> missing) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Asks the running brokers. An answer counts only if it {@code hasPart}. */
    public static <P extends Message> BrokerAnswers<P> ask(ClusterClient cluster,
            NodeStatusRequest.Builder request, Class<P> part, Predicate<P> hasPart) throws CommandException {
        BrokerAnswers<P> answers = new BrokerAnswers<>(new TreeMap<>(), new ArrayList<>());
        cluster.nodeStatusClient().ask(cluster.brokers(), request.build(), TIMEOUT)
                .forEach((broker, result) -> {
                    if (result instanceof Answered && hasPart.test(result.part(part)))
                        answers.byBroker.put(broker.id(), result.part(part));
                    else
                        answers.missing.add("The part of broker " + broker.id() + " is missing: "
                                + (result instanceof NotAnswered silence ? silence.detail()
                                        : "it is overloaded, an earlier release, or not Tidemark"));
                });
        return answers;
    }
}
