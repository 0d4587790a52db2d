package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.sasl.KerberosFailure;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Converts exceptions of Kafka's clients to messages that name the cause, and a remedy where there is one. */
final class ClientErrors {
    private ClientErrors() {}

    static CommandException toCommandException(String servers, Map<String, Object> settings,
            Throwable cause) {
        // Kafka's client retries without reporting that it gets no service ticket.
        if (cause instanceof TimeoutException && usesKerberos(settings))
            return new CommandException(
                    sentence(servers, cause) + ". With Kerberos, " + KerberosFailure.SERVICE_REMEDY, cause);
        return new CommandException(sentence(servers, cause), cause);
    }

    /**
     * Returns the cause of a failure that is about a missing right; null if it is about something else. Clients wrap it
     * in some cases.
     */
    static @Nullable AuthorizationException refusal(Throwable failure) {
        for (Throwable each = failure; each instanceof KafkaException; each = each.getCause()) {
            if (each instanceof AuthorizationException refused)
                return refused;
        }
        return null;
    }

    private static boolean usesKerberos(Map<String, Object> settings) {
        return String.valueOf(settings.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)).startsWith("SASL")
                && SaslConfigs.GSSAPI_MECHANISM.equals(settings.getOrDefault(SaslConfigs.SASL_MECHANISM,
                        SaslConfigs.DEFAULT_SASL_MECHANISM));
    }

    private static String sentence(String servers, Throwable cause) {
        if (KerberosFailure.isCauseOf(cause))
            return "Failed to log in by Kerberos: " + KerberosFailure.describe(cause);
        String reason = reason(cause);
        return switch (cause) {
            case TimeoutException _ when reason
                    .contains("FIND_COORDINATOR") && !reason.contains("node assignment") ->
                "The cluster at " + servers
                        + " did not answer in time with a coordinator; 'tidemark cluster status' shows whether its internal topic"
                        + " lacks brokers or a leader";
            case TimeoutException _ -> "The cluster at " + servers + " did not answer in time (" + reason
                    + "); its nodes may be starting, wait for stalled disks, have too many connections, or require security settings from --command-config";
            case AuthenticationException _ ->
                "The cluster at " + servers + " failed to authenticate the client (" + reason
                        + "); pass the credentials with --command-config FILE";
            case UnsupportedVersionException _ when reason.contains("does not support METADATA") ->
                servers + " is a controller's port; use the address of a broker's listener";
            case UnsupportedVersionException _ ->
                "The cluster at " + servers + " does not support this operation: " + reason;
            case GroupIdNotFoundException _ -> reason + "; 'tidemark groups list' lists them";
            case GroupNotEmptyException _ -> hasMembers();
            case UnknownMemberIdException _ -> hasMembers();
            default -> mayBeFullBudget(cause)
                    ? reason + "; a broker's memory budget may be full, which 'tidemark cluster status' shows"
                    : reason;
        };
    }

    /** The responses with these errors have no message that could name the budget. */
    private static boolean mayBeFullBudget(@Nullable Throwable failure) {
        return failure instanceof GroupMaxSizeReachedException
                || failure instanceof InvalidCommitOffsetSizeException
                || (failure instanceof KafkaException && mayBeFullBudget(failure.getCause()));
    }

    /** Only members may commit the offsets of a group that has any; Kafka reports that others are not members. */
    private static String hasMembers() {
        return "The group has active members; stop them first";
    }

    /** Joins the messages of the causes: the outermost says what failed, the innermost why. */
    private static String reason(Throwable failure) {
        Throwable cause = failure instanceof KafkaException ? failure.getCause() : null;
        return cause == null ? message(failure) : message(failure) + ": " + reason(cause);
    }

    private static String message(Throwable failure) {
        String message = failure.getMessage();
        String reason = message == null || message.isBlank() ? failure.getClass().getSimpleName()
                : message.strip();
        return reason.endsWith(".") ? reason.substring(0, reason.length() - 1) : reason;
    }
}
