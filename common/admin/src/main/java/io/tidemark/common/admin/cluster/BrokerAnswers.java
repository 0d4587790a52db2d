package io.tidemark.common.admin.cluster;

import com.google.protobuf.Message;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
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
        return collect(cluster, request.build(), result -> Optional.of(result.part(part)).filter(hasPart));
    }

    /** Makes a call on the running brokers. */
    public static <Q extends Message, R extends Message> BrokerAnswers<R> call(ClusterClient cluster,
            NodeCall<Q, R> call, Q arguments) throws CommandException {
        return collect(cluster, call.request(arguments),
                result -> call.resultIn(result.part(CallPart.class)));
    }

    private static <P> BrokerAnswers<P> collect(ClusterClient cluster, NodeStatusRequest request,
            Function<Answered, Optional<P>> read) throws CommandException {
        BrokerAnswers<P> answers = new BrokerAnswers<>(new TreeMap<>(), new ArrayList<>());
        cluster.nodeStatusClient().ask(cluster.brokers(), request, TIMEOUT).forEach((broker, result) -> {
            Optional<P> part = result instanceof Answered answered ? read.apply(answered) : Optional.empty();
            if (part.isPresent())
                answers.byBroker.put(broker.id(), part.get());
            else
                answers.missing.add("The part of broker " + broker.id() + " is missing: "
                        + (result instanceof NotAnswered silence ? silence.detail()
                                : "it is overloaded, an earlier release, or not Tidemark"));
        });
        return answers;
    }
}
