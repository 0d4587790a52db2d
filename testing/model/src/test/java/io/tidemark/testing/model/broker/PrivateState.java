package io.tidemark.testing.model.broker;

import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.testing.model.broker.BrokerView.KnownPosition;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reaches the private fields of a leader, so that the product needs no methods for the search alone. */
final class PrivateState {
    private static final String LEADER = "role.role";
    private static final ClassValue<Map<String, Field>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> type) {
            Map<String, Field> fields = new HashMap<>();
            for (Field each : type.getDeclaredFields()) {
                each.setAccessible(true);
                fields.put(each.getName(), each);
            }
            return fields;
        }
    };

    private PrivateState() {}

    static Map<Integer, KnownPosition> followers(Partition leader) {
        Map<Integer, KnownPosition> known = new HashMap<>();
        for (Object each : progress(leader))
            known.put((int) get(each, "brokerId"),
                    new KnownPosition((long) get(each, "brokerEpoch"), (long) get(each, "logEndOffset")));
        return Map.copyOf(known);
    }

    /** Describes where a leader's epoch began, and its unsettled proposal. */
    static String ofLeader(Partition leader) {
        Object attempt = find(get(leader, LEADER + ".isr.negotiation"), "current");
        return get(leader, LEADER + ".epochStartOffset") + " " + (attempt == null ? "settled"
                : Stream.of("base", "proposedIsr", "members", "isUncertain").map(each -> get(attempt, each))
                        .toList());
    }

    /** Describes the proposals that wait for the end of an earlier request. */
    static List<Object> queuedProposals(ReplicaContext context) {
        return ((List<?>) get(context.proposer(), "waiting")).stream().map(each -> get(each, "proposal"))
                .toList();
    }

    /** Makes it seem that all followers but some have just been caught up. */
    static void restartLagTimes(Partition leader, List<Integer> except, long nowMs) {
        for (Object each : progress(leader)) {
            try {
                if (!except.contains((int) get(each, "brokerId")))
                    field(each, "lastCaughtUpMs").setLong(each, nowMs);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static List<Object> progress(Partition leader) {
        return Arrays.asList((Object[]) get(leader, LEADER + ".isr.followers.all"));
    }

    /** @param path names of fields, with dots in between */
    private static Object get(Object from, String path) {
        Object found = from;
        for (String name : path.split("\\.", -1))
            found = Objects.requireNonNull(find(found, name), name);
        return found;
    }

    private static @Nullable Object find(Object owner, String name) {
        try {
            return field(owner, name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(Object owner, String name) {
        return Objects.requireNonNull(FIELDS.get(owner.getClass()).get(name),
                () -> owner.getClass() + " no longer has the field " + name);
    }
}
