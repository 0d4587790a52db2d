package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.broker.group.state.GroupSettings;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.protocol.Errors;

/** Checks the fields of a JoinGroup, whatever kind of group it is for. Pure functions. */
public final class JoinFields {
    private JoinFields() {}

    /** Returns why the request is refused; NONE if it is valid. */
    public static Errors check(GroupClient client, JoinGroupRequestData request, GroupSettings settings) {
        if (request.groupId().isEmpty() || !FieldWriter.fits(request.groupId()))
            return Errors.INVALID_GROUP_ID;
        if (request.sessionTimeoutMs() < settings.minSessionTimeoutMs()
                || request.sessionTimeoutMs() > settings.maxSessionTimeoutMs())
            return Errors.INVALID_SESSION_TIMEOUT;
        Stream<String> stored = Stream.concat(
                Stream.of(client.clientId(), request.memberId(), request.protocolType(),
                        Objects.requireNonNullElse(request.groupInstanceId(), "")),
                request.protocols().stream().map(JoinGroupRequestProtocol::name));
        return stored.allMatch(FieldWriter::fits) ? Errors.NONE : Errors.INVALID_REQUEST;
    }

    /** Returns the rebalance timeout. Version 0 has none, and with 0 no member could join or sync in time. */
    public static int rebalanceTimeoutMs(GroupClient client, JoinGroupRequestData request) {
        return client.version() > 0 && request.rebalanceTimeoutMs() > 0 ? request.rebalanceTimeoutMs()
                : request.sessionTimeoutMs();
    }
}
