package io.tidemark.broker.group.member;

import io.tidemark.broker.coordinator.AppendCallback;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * A heartbeat of a member, which gets one response.
 *
 * @param <T> the response
 */
public interface MemberRequest<T> {
    Consumer<T> callback();

    void refuse(GroupRefusal refusal);

    /** Returns a callback that responds when records are committed, and refuses the request if they are not stored. */
    default <S, R> AppendCallback<S, R> respondingWith(T response) {
        return (error, _) -> {
            if (error == Errors.NONE)
                callback().accept(response);
            else
                refuse(GroupRefusal.notStored(error));
        };
    }

    /** Responds if everything that the response is based on is committed. Otherwise clients repeat the request later. */
    default void respond(T response, boolean isCommitted) {
        if (isCommitted)
            callback().accept(response);
        else
            refuse(new GroupRefusal(Errors.COORDINATOR_LOAD_IN_PROGRESS, null));
    }
}
