package io.tidemark.controller.identity;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.SecretFiles;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.DurableDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.scram.ScramCredential;

/**
 * The SCRAM credentials with which a controller forms a new cluster, so that a user can log in from the start. They
 * come from a file beside {@code meta.properties}, which formatting writes, and from {@code initial.scram.credentials},
 * which takes precedence. Both contain the records of the metadata log in Base64, with commas between: hashes, no
 * passwords.
 *
 * <p>Once there is a cluster they have no effect, so a controller that starts with an old file does not bring a removed
 * user back.
 *
 * @param credentials one for each user and mechanism, sorted
 */
public record InitialUsers(List<ScramCredentialChanged> credentials) {
    static final String FILE_NAME = "initial-users";
    private static final int MAX_BYTES = 64 << 10;

    /** Keeps the last credential of each user and mechanism. */
    public static InitialUsers of(Collection<ScramCredentialChanged> credentials) {
        Map<ScramKey, ScramCredentialChanged> byKey = new TreeMap<>();
        credentials.forEach(each -> byKey.put(new ScramKey(each.getUser(), each.getMechanism()), each));
        return new InitialUsers(List.copyOf(byKey.values()));
    }

    /** Converts a credential of Kafka's clients to a record. */
    public static ScramCredentialChanged credential(String user,
            org.apache.kafka.common.security.scram.internals.ScramMechanism mechanism,
            ScramCredential credential) {
        return ScramCredentialChanged.newBuilder()
                .setUser(user)
                .setMechanismValue(mechanism.type())
                .setSalt(ByteString.copyFrom(credential.salt()))
                .setStoredKey(ByteString.copyFrom(credential.storedKey()))
                .setServerKey(ByteString.copyFrom(credential.serverKey()))
                .setIterations(credential.iterations())
                .build();
    }

    /**
     * Reads those of a controller. Blocks.
     *
     * @throws IdentityRefused when they are damaged, with a sentence for the operator
     */
    public static InitialUsers read(NodeConfig config, Disk disk) throws IOException, IdentityRefused {
        Path file = config.metadataLogDir().resolve(FILE_NAME);
        SecretFiles.protect(disk, file);
        List<ScramCredentialChanged> all = new ArrayList<>();
        try {
            String text = new AtomicFile(disk, file).readText(MAX_BYTES);
            if (text != null)
                all.addAll(parse(text));
        } catch (CorruptStateFileException | IllegalArgumentException e) {
            throw new IdentityRefused("The first users in " + file
                    + " cannot be read; remove the file, and format the directory again.");
        }
        try {
            all.addAll(parse(
                    config.get(SecurityKeys.INITIAL_SCRAM_CREDENTIALS).map(Secret::reveal).orElse("")));
        } catch (IllegalArgumentException e) {
            throw new IdentityRefused(SecurityKeys.INITIAL_SCRAM_CREDENTIALS.name()
                    + " is not in the format that 'tidemark security init' writes; correct or remove it.");
        }
        return of(all);
    }

    private static List<ScramCredentialChanged> parse(String text) {
        List<ScramCredentialChanged> credentials = new ArrayList<>();
        for (String each : text.strip().split(",")) {
            if (!each.isBlank())
                credentials.add(parseOne(each.strip()));
        }
        return credentials;
    }

    private static ScramCredentialChanged parseOne(String text) {
        try {
            ScramCredentialChanged credential = ScramCredentialChanged
                    .parseFrom(Base64.getDecoder().decode(text));
            boolean isComplete = credential.getIterations() > 0 && !credential.getUser().isEmpty()
                    && !credential.getSalt().isEmpty() && !credential.getStoredKey().isEmpty()
                    && !credential.getServerKey().isEmpty();
            if (!isComplete || credential.getMechanism() == ScramMechanism.UNRECOGNIZED)
                throw new IllegalArgumentException("the credential is not complete");
            return credential;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("no credential", e);
        }
    }

    /** Formats them for the file, and for {@code initial.scram.credentials}. */
    public String toText() {
        return credentials.stream().map(each -> Base64.getEncoder().encodeToString(each.toByteArray()))
                .collect(Collectors.joining(","));
    }

    /** Replaces the file in the directory of the metadata log. Blocks. */
    public void write(Disk disk, Path directory) throws IOException {
        DurableDirectory.create(disk, directory);
        SecretFiles.protect(disk, directory.resolve(FILE_NAME + AtomicFile.TEMPORARY_SUFFIX));
        new AtomicFile(disk, directory.resolve(FILE_NAME)).write(toText());
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "initial users " + credentials.stream().map(ScramCredentialChanged::getUser).toList();
    }
}
