package io.tidemark.controller.decision.access;

import static io.tidemark.controller.decision.Refusal.refused;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramCredentialRemoved;
import io.tidemark.common.sasl.ScramUserName;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.token.OwnedTokens;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sets and removes SCRAM credentials (KIP-554): for each user all changes in a request, or none. A request may contain
 * a user's credential for one mechanism only once. Unlike in Kafka, a user's delegation tokens go with its last
 * credential.
 */
public final class AlterUserScramCredentials
        implements
            Decision<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData> {
    /** As in Kafka. */
    static final int MIN_ITERATIONS = 4_096;
    static final int MAX_ITERATIONS = 16_384;

    /** The longest salt, and the longest salted password. */
    static final int MAX_SECRET_BYTES = 1_024;

    /** The changes for one user. */
    private record UserChanges(List<ScramCredentialDeletion> deletions,
            List<ScramCredentialUpsertion> upsertions) {
        UserChanges() {
            this(new ArrayList<>(), new ArrayList<>());
        }
    }

    @Override
    public ControllerResult<AlterUserScramCredentialsResponseData> decide(ClusterImage image,
            AlterUserScramCredentialsRequestData request, DecisionContext context) {
        Map<String, UserChanges> users = new LinkedHashMap<>();
        for (ScramCredentialDeletion each : request.deletions())
            users.computeIfAbsent(each.name(), name -> new UserChanges()).deletions().add(each);
        for (ScramCredentialUpsertion each : request.upsertions())
            users.computeIfAbsent(each.name(), name -> new UserChanges()).upsertions().add(each);
        BoundedBatch batch = new BoundedBatch();
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        OwnedTokens tokens = new OwnedTokens(request.deletions().isEmpty() ? ClusterImage.EMPTY : image);
        users.forEach((name, wanted) -> {
            Optional<Refusal> refusal = refuse(image, name, wanted)
                    .or(() -> batch.add(records(wanted,
                            removesUser(image, name, wanted) ? tokens.removals(name) : List.of()))
                                    ? Optional.empty()
                                    : Optional.of(BoundedBatch.tooLarge()));
            response.results().add(new AlterUserScramCredentialsResult()
                    .setUser(name)
                    .setErrorCode(refusal.map(Refusal::error).orElse(Errors.NONE).code())
                    .setErrorMessage(refusal.map(Refusal::why).orElse(null)));
        });
        return new ControllerResult<>(batch.records(), response);
    }

    private static Optional<Refusal> refuse(ClusterImage image, String name, UserChanges wanted) {
        if (name.isEmpty())
            return refused(Errors.UNACCEPTABLE_CREDENTIAL, "The user name must not be empty.");
        Set<ScramMechanism> seen = EnumSet.noneOf(ScramMechanism.class);
        for (ScramCredentialDeletion each : wanted.deletions()) {
            ScramMechanism mechanism = ScramMechanism.fromType(each.mechanism());
            Optional<Refusal> refusal = refuse(mechanism, seen);
            if (refusal.isPresent())
                return refusal;
            if (image.access().credential(new ScramKey(name, recorded(mechanism))) == null)
                return refused(Errors.RESOURCE_NOT_FOUND, "The user has no credential for "
                        + mechanism.mechanismName() + ".");
        }
        for (ScramCredentialUpsertion each : wanted.upsertions()) {
            Optional<Refusal> refusal = refuse(ScramMechanism.fromType(each.mechanism()), seen)
                    .or(() -> refuse(each));
            if (refusal.isPresent())
                return refusal;
        }
        return Optional.empty();
    }

    private static Optional<Refusal> refuse(ScramMechanism mechanism, Set<ScramMechanism> seen) {
        if (mechanism == ScramMechanism.UNKNOWN)
            return refused(Errors.UNSUPPORTED_SASL_MECHANISM,
                    "The mechanism must be SCRAM-SHA-256 or SCRAM-SHA-512.");
        return seen.add(mechanism) ? Optional.empty()
                : refused(Errors.DUPLICATE_RESOURCE, "The same credential is in the request more than once.");
    }

    private static Optional<Refusal> refuse(ScramCredentialUpsertion wanted) {
        Optional<String> badName = ScramUserName.problem(wanted.name());
        if (badName.isPresent())
            return refused(Errors.UNACCEPTABLE_CREDENTIAL, badName.get());
        if (wanted.iterations() < MIN_ITERATIONS || wanted.iterations() > MAX_ITERATIONS)
            return refused(Errors.UNACCEPTABLE_CREDENTIAL,
                    "The number of iterations must be from " + MIN_ITERATIONS + " to "
                            + MAX_ITERATIONS + ".");
        return isSecret(wanted.salt()) && isSecret(wanted.saltedPassword()) ? Optional.empty()
                : refused(Errors.UNACCEPTABLE_CREDENTIAL, "Salt and salted password have 1 to "
                        + MAX_SECRET_BYTES + " bytes.");
    }

    private static boolean isSecret(byte[] bytes) {
        return bytes.length > 0 && bytes.length <= MAX_SECRET_BYTES;
    }

    /** Needs valid changes, whose deletions each name another existing credential. */
    private static boolean removesUser(ClusterImage image, String name, UserChanges wanted) {
        return wanted.upsertions().isEmpty() && wanted.deletions().size() == Stream
                .of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)
                .filter(each -> image.access().credential(new ScramKey(name, recorded(each))) != null)
                .count();
    }

    private static List<MetadataRecord> records(UserChanges wanted, List<MetadataRecord> ofTokens) {
        List<MetadataRecord> records = new ArrayList<>(ofTokens);
        for (ScramCredentialDeletion each : wanted.deletions())
            records.add(MetadataRecord.newBuilder()
                    .setScramCredentialRemoved(ScramCredentialRemoved.newBuilder()
                            .setUser(each.name())
                            .setMechanism(recorded(ScramMechanism.fromType(each.mechanism()))))
                    .build());
        for (ScramCredentialUpsertion each : wanted.upsertions()) {
            ScramMechanism mechanism = ScramMechanism.fromType(each.mechanism());
            ScramKeys keys = ScramKeys.of(mechanism, each.saltedPassword());
            records.add(MetadataRecord.newBuilder()
                    .setScramCredentialChanged(ScramCredentialChanged.newBuilder()
                            .setUser(each.name())
                            .setMechanism(recorded(mechanism))
                            .setSalt(ByteString.copyFrom(each.salt()))
                            .setStoredKey(keys.storedKey())
                            .setServerKey(keys.serverKey())
                            .setIterations(each.iterations()))
                    .build());
        }
        return records;
    }

    private static io.tidemark.common.metadata.record.ScramMechanism recorded(ScramMechanism mechanism) {
        return switch (mechanism) {
            case SCRAM_SHA_256 -> io.tidemark.common.metadata.record.ScramMechanism.SCRAM_SHA_256;
            case SCRAM_SHA_512 -> io.tidemark.common.metadata.record.ScramMechanism.SCRAM_SHA_512;
            case UNKNOWN ->
                io.tidemark.common.metadata.record.ScramMechanism.SCRAM_MECHANISM_UNSPECIFIED;
        };
    }
}
