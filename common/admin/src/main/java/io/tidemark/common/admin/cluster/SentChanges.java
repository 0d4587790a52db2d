package io.tidemark.common.admin.cluster;

import io.tidemark.common.port.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that a command has asked for a change, so that its failure does not suggest that nothing has happened. Safe on
 * any thread; a command waits for one request after the other.
 */
final class SentChanges {
    /** Any other method of the admin client counts as a change, so that a new one is covered too. */
    private static final Pattern READING = Pattern
            .compile("(describe|list).*|.*[mM]etric.*|clientInstanceId|close|toString|hashCode|equals");
    private static final long NEVER = Long.MAX_VALUE;

    private final Clock clock;
    private final long requestTimeoutMs;
    private volatile boolean hasSentAny;
    /** When the last request was sent, if it was a change. */
    private volatile long lastSentMs = NEVER;

    /** @param requestTimeoutMs after this time without a response, the admin client sends a request again */
    SentChanges(Clock clock, long requestTimeoutMs) {
        this.clock = clock;
        this.requestTimeoutMs = requestTimeoutMs;
    }

    /** Notes a call of the admin client. */
    void note(String method, Object @Nullable [] arguments) {
        if (READING.matcher(method).matches()
                || (arguments != null && Arrays.stream(arguments).anyMatch(SentChanges::onlyValidates)))
            lastSentMs = NEVER;
        else
            noteChange();
    }

    /** Notes a producer, whose repetitions the cluster does not refuse. */
    void noteWrites() {
        hasSentAny = true;
    }

    void noteChange() {
        hasSentAny = true;
        lastSentMs = clock.monotonicMs();
    }

    private static boolean onlyValidates(@Nullable Object argument) {
        return switch (argument) {
            case AlterConfigsOptions options -> options.shouldValidateOnly();
            case CreateTopicsOptions options -> options.shouldValidateOnly();
            case CreatePartitionsOptions options -> options.validateOnly();
            case AlterClientQuotasOptions options -> options.validateOnly();
            case UpdateFeaturesOptions options -> options.validateOnly();
            case null, default -> false;
        };
    }

    /** Returns a sentence if a change may have been made in spite of a failure. */
    Optional<String> doubt(Throwable failure) {
        if (hasSentAny && isUnanswered(failure))
            return Optional.of(ClusterClient.MAY_HAVE_ACTED);
        // The cluster may refuse the repetition of a request because the first attempt has succeeded.
        return lastSentMs != NEVER && clock.monotonicMs() - lastSentMs >= requestTimeoutMs
                ? Optional.of("An earlier attempt got no response, and may have made the change")
                : Optional.empty();
    }

    private static boolean isUnanswered(@Nullable Throwable failure) {
        return failure instanceof TimeoutException || failure instanceof DisconnectException
                || failure instanceof NetworkException
                || (failure instanceof KafkaException && isUnanswered(failure.getCause()));
    }
}
