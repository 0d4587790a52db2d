package io.tidemark.broker.console.web;

import io.tidemark.broker.console.link.LinkRefusal;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.text.Printable;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Why a page cannot be shown, or an action has failed. */
public record PageFailure(int status, String message, Optional<MissingTopic> missingTopic) implements View {
    private static final int MAX_CAUSES = 10;
    private static final int MAX_MESSAGE_CHARS = 2_000;

    PageFailure(int status, String message) {
        this(status, message, Optional.empty());
    }

    static PageFailure of(Exception failure, boolean isChange) {
        String message = Printable.of(String.valueOf(failure.getMessage()), MAX_MESSAGE_CHARS);
        for (Throwable cause : Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES).toList()) {
            if (cause instanceof LinkRefusal)
                return new PageFailure(502, String.valueOf(cause.getMessage()));
            if (cause instanceof AuthorizationException)
                return new PageFailure(403, message);
            if (cause instanceof UnknownTopicOrPartitionException
                    || cause instanceof GroupIdNotFoundException)
                return new PageFailure(404, message, MissingTopic.causing(failure));
            if (cause instanceof TimeoutException)
                return new PageFailure(504,
                        "The cluster did not answer in time, or a quota delays this user; the overview shows its state"
                                + (isChange ? ". The change may still take effect" : ""));
        }
        return new PageFailure(400, message);
    }

    public String title() {
        return switch (status) {
            case 403 -> "Not permitted";
            case 404 -> "Not found";
            default -> "The request has failed";
        };
    }
}
