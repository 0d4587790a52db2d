package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tidemark.broker.group.state.ConsumerMember.Protocol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.jspecify.annotations.Nullable;

/**
 * The assignment protocols that a member supports.
 *
 * @param all the preferred one first; names are unique
 */
public record Protocols(List<Protocol> all) {
    /** The approximate memory that the bookkeeping of one protocol takes. */
    private static final int OVERHEAD_BYTES = 100;

    public Protocols {
        all = List.copyOf(all);
    }

    public static Protocols of(JoinGroupRequestProtocolCollection requested) {
        Map<String, Protocol> byName = new LinkedHashMap<>();
        for (JoinGroupRequestProtocol protocol : requested)
            byName.putIfAbsent(protocol.name(),
                    new Protocol(protocol.name(), UnsafeByteOperations.unsafeWrap(protocol.metadata())));
        return new Protocols(List.copyOf(byName.values()));
    }

    static Protocols of(String name, ByteString subscription) {
        return new Protocols(List.of(new Protocol(name, subscription)));
    }

    public boolean has(String name) {
        return all.stream().anyMatch(protocol -> protocol.name().equals(name));
    }

    /** The subscription for a protocol; if the member does not support it, the one for its preferred protocol. */
    public ByteString subscription(@Nullable String name) {
        for (Protocol protocol : all) {
            if (protocol.name().equals(name))
                return protocol.subscription();
        }
        return all.isEmpty() ? ByteString.EMPTY : all.getFirst().subscription();
    }

    long bytes() {
        return bytesWithout(null);
    }

    /** The approximate memory of all protocols but one. */
    long bytesWithout(@Nullable String name) {
        return all.stream().filter(each -> !each.name().equals(name))
                .mapToLong(each -> OVERHEAD_BYTES + each.name().length() + each.subscription().size()).sum();
    }
}
