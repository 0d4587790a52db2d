package io.tidemark.broker.operation;

import com.google.protobuf.Message;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.status.NodeStatusApi;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * Describes a permitted operation for the audit log.
 *
 * @param <Q> the arguments
 * @param action names the operation in its events
 * @param events returns one draft for each event, without secrets
 * @param period in which a client's identical events are recorded once; zero records each
 * @param errors returns the errors that a part of the result reports
 */
public record OperationAudit<Q>(String action, Function<Q, Stream<AuditDraft>> events, Duration period,
        Function<Message, Stream<ApiError>> errors) {
    /** Returns the rule of an operation that changes nothing and reads no records. */
    public static <Q> OperationAudit<Q> none() {
        return each(NodeStatusApi.NAME, _ -> Stream.empty());
    }

    public static <Q> OperationAudit<Q> each(String action, Function<Q, Stream<AuditDraft>> events) {
        return new OperationAudit<>(action, events, Duration.ZERO, _ -> Stream.empty());
    }

    public static <Q> OperationAudit<Q> oncePer(Duration period, String action,
            Function<Q, AuditDraft> event) {
        return new OperationAudit<>(action, event.andThen(Stream::of), period, _ -> Stream.empty());
    }

    /** Returns this rule for an operation whose result can report errors. */
    public <P extends Message> OperationAudit<Q> withErrors(Class<P> type,
            Function<P, Stream<ApiError>> find) {
        return new OperationAudit<>(action, events, period,
                part -> type.isInstance(part) ? find.apply(type.cast(part)) : Stream.empty());
    }

    /** The same for a result that has only a sentence, which is empty after a success. */
    public <P extends Message> OperationAudit<Q> failingBy(Class<P> type, Function<P, String> sentence) {
        return withErrors(type, part -> Stream.of(sentence.apply(part)).filter(each -> !each.isEmpty())
                .map(each -> new ApiError(Errors.INVALID_REQUEST, each)));
    }
}
