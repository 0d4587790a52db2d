package io.tidemark.deploy.adopt;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.sasl.TokenSecret;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Kafka's ACLs, SCRAM credentials and delegation tokens. */
final class KafkaAccess {
    private final Optional<TokenSecret> tokenSecret;
    private final Map<Uuid, AclAdded.Builder> acls = new TreeMap<>();
    private final Map<ScramKey, ScramCredentialChanged.Builder> credentials = new TreeMap<>();
    private final Map<String, DelegationTokenChanged.Builder> tokens = new TreeMap<>();

    KafkaAccess(Optional<TokenSecret> tokenSecret) {
        this.tokenSecret = tokenSecret;
    }

    void acl(KafkaRecord record) {
        FieldReader in = record.fields;
        Uuid id = in.uuid();
        if (record.type == KafkaRecord.Type.REMOVE_ACL)
            acls.remove(id);
        else
            acls.put(id, AclAdded.newBuilder().setId(UuidValues.of(id)).setResourceType(in.int8())
                    .setResourceName(record.string()).setPatternType(in.int8()).setPrincipal(record.string())
                    .setHost(record.string()).setOperation(in.int8()).setPermissionType(in.int8()));
        record.tags();
    }

    void credential(KafkaRecord record) {
        FieldReader in = record.fields;
        String user = record.string();
        ScramMechanism mechanism = ScramMechanism.forNumber(in.int8());
        if (mechanism == null)
            throw KafkaRecord.unknown("a SCRAM mechanism");
        ScramKey key = new ScramKey(user, mechanism);
        if (record.type == KafkaRecord.Type.REMOVE_SCRAM)
            credentials.remove(key);
        else
            credentials.put(key, ScramCredentialChanged.newBuilder().setUser(user).setMechanism(mechanism)
                    .setSalt(in.compactByteString()).setStoredKey(in.compactByteString())
                    .setServerKey(in.compactByteString()).setIterations(in.int32()));
        record.tags();
    }

    void token(KafkaRecord record) {
        FieldReader in = record.fields;
        if (record.type == KafkaRecord.Type.REMOVE_TOKEN) {
            tokens.remove(record.string());
        } else {
            DelegationTokenChanged.Builder token = DelegationTokenChanged.newBuilder()
                    .setOwner(record.string())
                    .setRequester(record.string()).addAllRenewers(in.compactArray(record::string))
                    .setIssuedAtMs(in.int64())
                    .setRenewableUntilMs(in.int64()).setExpiresAtMs(in.int64()).setTokenId(record.string());
            tokenSecret.ifPresent(
                    secret -> token.setHmacDigest(TokenSecret.digest(secret.hmac(token.getTokenId()))));
            tokens.put(token.getTokenId(), token);
        }
        record.tags();
    }

    Stream<MetadataRecord.Builder> toRecords() throws CommandException {
        if (!tokens.isEmpty() && tokenSecret.isEmpty())
            throw new CommandException(
                    "The cluster has delegation tokens: set delegation.token.secret.key to Kafka's secret.");
        Stream.Builder<MetadataRecord.Builder> records = Stream.builder();
        acls.values().forEach(each -> records.add(MetadataRecord.newBuilder().setAclAdded(each)));
        credentials.values()
                .forEach(each -> records.add(MetadataRecord.newBuilder().setScramCredentialChanged(each)));
        tokens.values()
                .forEach(each -> records.add(MetadataRecord.newBuilder().setDelegationTokenChanged(each)));
        return records.build();
    }
}
