package io.tidemark.common.quota;

import io.tidemark.common.metadata.image.QuotaEntity;
import io.tidemark.common.metadata.image.QuotasImage;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/**
 * The limits of one kind for users and client ids, in Kafka's order of precedence: those for the user, then those for
 * the default user, then those for client ids alone; and among them for the client id, for the default client id, and
 * for all client ids. Immutable; safe on any thread.
 */
public final class ClientLimits {
    /**
     * The limit that applies to a client.
     *
     * @param value the amount per second
     * @param clients the clients that share it
     * @param isByName whether the limit was set for a name that is among {@code clients}, and not for all names of a
     *     kind, of which clients can invent any number
     */
    public record ClientLimit(double value, MeteredClients clients, boolean isByName) {}

    /** The limits of a user, of the default user, or of clients of any user. */
    private static final class UserLimits {
        static final UserLimits NONE = new UserLimits();

        private final Map<String, Double> byClientId = new HashMap<>();
        private @Nullable Double ofDefaultClientId;
        private @Nullable Double ofAllClientIds;

        void set(boolean hasClientId, @Nullable String clientId, double value) {
            if (!hasClientId)
                ofAllClientIds = value;
            else if (clientId == null)
                ofDefaultClientId = value;
            else
                byClientId.put(clientId, value);
        }

        /**
         * Returns the first limit for a client.
         *
         * @param user empty if the user does not matter
         * @param isNamed whether these limits are for this user alone
         */
        @Nullable
        ClientLimit find(String user, String clientId, boolean isNamed) {
            Double named = byClientId.get(clientId);
            if (named != null)
                return new ClientLimit(named, new MeteredClients(user, clientId), isNamed);
            if (ofDefaultClientId != null)
                return new ClientLimit(ofDefaultClientId, new MeteredClients(user, clientId), false);
            return ofAllClientIds == null ? null
                    : new ClientLimit(ofAllClientIds, new MeteredClients(user, ""), isNamed);
        }
    }

    private final Map<String, UserLimits> byUser = new HashMap<>();
    private final UserLimits ofDefaultUser = new UserLimits();
    private final UserLimits ofClientIds = new UserLimits();
    private final boolean isEmpty;

    private ClientLimits(QuotasImage quotas, QuotaKind kind) {
        boolean hasAny = false;
        for (var each : quotas.byEntity().entrySet()) {
            ClientQuotaChanged limit = each.getValue().get(kind.key());
            if (limit == null)
                continue;
            hasAny = true;
            QuotaEntity.Part clientId = part(each.getKey(), ClientQuotaEntity.CLIENT_ID);
            of(part(each.getKey(), ClientQuotaEntity.USER)).set(clientId != null,
                    clientId == null ? null : clientId.name(), limit.getValue());
        }
        isEmpty = !hasAny;
    }

    /** Returns the limits of one kind that the metadata has. */
    public static ClientLimits of(QuotasImage quotas, QuotaKind kind) {
        return new ClientLimits(quotas, kind);
    }

    private static QuotaEntity.@Nullable Part part(QuotaEntity entity, String type) {
        for (QuotaEntity.Part each : entity.parts()) {
            if (each.type().equals(type))
                return each;
        }
        return null;
    }

    private UserLimits of(QuotaEntity.@Nullable Part user) {
        if (user == null)
            return ofClientIds;
        return user.name() == null ? ofDefaultUser
                : byUser.computeIfAbsent(user.name(), _ -> new UserLimits());
    }

    /** Returns whether there is no limit at all. */
    public boolean isEmpty() {
        return isEmpty;
    }

    /**
     * Returns the limit that applies to a client; null if there is none.
     *
     * @param clientId empty if the client sent none
     */
    public @Nullable ClientLimit find(String user, String clientId) {
        if (isEmpty)
            return null;
        ClientLimit limit = byUser.getOrDefault(user, UserLimits.NONE).find(user, clientId, true);
        if (limit == null)
            limit = ofDefaultUser.find(user, clientId, false);
        return limit == null ? ofClientIds.find("", clientId, true) : limit;
    }

    /** Returns whether the limit that some clients shared is higher now than it was, or no longer applies to them. */
    public boolean isRelaxedSince(ClientLimits before, MeteredClients clients) {
        ClientLimit was = before.find(clients.user(), clients.clientId());
        ClientLimit now = find(clients.user(), clients.clientId());
        return was == null || now == null || !now.clients().equals(was.clients())
                || now.value() > was.value();
    }
}
