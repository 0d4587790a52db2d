package io.tidemark.common.metadata.image;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.DelegationTokenRemoved;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramCredentialRemoved;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The SCRAM credentials, the ACLs and the delegation tokens of the cluster.
 *
 * @param scram credentials, by user and mechanism
 * @param aclsById access rules, by id
 * @param aclKeys an index of the access rules
 * @param tokens delegation tokens, by id
 * @param digests an index of the tokens
 */
public record AccessImage(TreePMap<ScramKey, ScramCredentialChanged> scram,
        TreePMap<Uuid, AclAdded> aclsById, TreePSet<AclKey> aclKeys,
        TreePMap<String, DelegationTokenChanged> tokens, TreePSet<TokenDigest> digests) {
    static final AccessImage EMPTY = new AccessImage(TreePMap.empty(), TreePMap.empty(), TreePSet.empty(),
            TreePMap.empty(), TreePSet.empty());

    private static final Uuid LEAST_ID = new Uuid(Long.MIN_VALUE, Long.MIN_VALUE);

    public record AclKey(String principal, String resourceName, Uuid id) implements Comparable<AclKey> {
        private static final Comparator<AclKey> ORDER = Comparator.comparing(AclKey::principal)
                .thenComparing(AclKey::resourceName).thenComparing(AclKey::id);

        AclKey(AclAdded acl) {
            this(acl.getPrincipal(), acl.getResourceName(), UuidValues.toUuid(acl.getId()));
        }

        @Override
        public int compareTo(AclKey other) {
            return ORDER.compare(this, other);
        }
    }

    public record TokenDigest(ByteString digest, String tokenId) implements Comparable<TokenDigest> {
        TokenDigest(DelegationTokenChanged token) {
            this(token.getHmacDigest(), token.getTokenId());
        }

        @Override
        public int compareTo(TokenDigest other) {
            int byDigest = ByteString.unsignedLexicographicalComparator().compare(digest, other.digest);
            return byDigest == 0 ? tokenId.compareTo(other.tokenId) : byDigest;
        }
    }

    /** The token whose HMAC has this digest; null if there is none. */
    public @Nullable DelegationTokenChanged token(ByteString hmacDigest) {
        TokenDigest next = digests.ceiling(new TokenDigest(hmacDigest, ""));
        return next != null && next.digest().equals(hmacDigest) ? tokens.get(next.tokenId()) : null;
    }

    public @Nullable ScramCredentialChanged credential(ScramKey key) {
        return scram.get(key);
    }

    /** In the order of their ids. */
    public Collection<AclAdded> acls() {
        return aclsById.values();
    }

    /** The ACLs with exactly this principal and resource name, in the order of their ids. */
    public List<AclAdded> acls(String principal, String resourceName) {
        return Stream
                .iterate(aclKeys.ceiling(new AclKey(principal, resourceName, LEAST_ID)), Objects::nonNull,
                        aclKeys::higher)
                .takeWhile(
                        key -> key.principal().equals(principal) && key.resourceName().equals(resourceName))
                .map(key -> Objects.requireNonNull(aclsById.get(key.id()))).toList();
    }

    AccessImage changed(ScramKey key, ScramCredentialChanged event) {
        if (event.getIterations() <= 0 || event.getSalt().isEmpty() || event.getStoredKey().isEmpty()
                || event.getServerKey().isEmpty())
            throw new IllegalArgumentException("the SCRAM credential of " + key + " is not complete");
        return new AccessImage(scram.plus(key, event), aclsById, aclKeys, tokens, digests);
    }

    AccessImage removed(ScramKey key, ScramCredentialRemoved event) {
        if (!scram.containsKey(key))
            throw new ContradictingRecord(
                    "the SCRAM credential of " + event.getUser() + " was removed, but does not exist");
        return new AccessImage(scram.minus(key), aclsById, aclKeys, tokens, digests);
    }

    AccessImage added(AclAdded event) {
        Uuid id = UuidValues.toUuid(event.getId());
        if (id.equals(Uuid.ZERO_UUID) || event.getPrincipal().isEmpty() || event.getHost().isEmpty())
            throw new IllegalArgumentException("access rule " + id + " is not complete");
        if (aclsById.containsKey(id))
            throw new ContradictingRecord("access rule " + id + " was added, but already exists");
        return new AccessImage(scram, aclsById.plus(id, event), aclKeys.plus(new AclKey(event)), tokens,
                digests);
    }

    AccessImage removed(AclRemoved event) {
        Uuid id = UuidValues.toUuid(event.getId());
        AclAdded acl = aclsById.get(id);
        if (acl == null)
            throw new ContradictingRecord("access rule " + id + " was removed, but does not exist");
        return new AccessImage(scram, aclsById.minus(id), aclKeys.minus(new AclKey(acl)), tokens, digests);
    }

    AccessImage changed(DelegationTokenChanged event) {
        if (event.getTokenId().isEmpty() || event.getOwner().isEmpty() || event.getHmacDigest().isEmpty())
            throw new IllegalArgumentException("delegation token " + event.getTokenId() + " is not complete");
        return new AccessImage(scram, aclsById, aclKeys, tokens.plus(event.getTokenId(), event),
                digestsWithout(event.getTokenId()).plus(new TokenDigest(event)));
    }

    AccessImage removed(DelegationTokenRemoved event) {
        if (!tokens.containsKey(event.getTokenId()))
            throw new ContradictingRecord(
                    "delegation token " + event.getTokenId() + " was removed, but does not exist");
        return new AccessImage(scram, aclsById, aclKeys, tokens.minus(event.getTokenId()),
                digestsWithout(event.getTokenId()));
    }

    private TreePSet<TokenDigest> digestsWithout(String tokenId) {
        DelegationTokenChanged token = tokens.get(tokenId);
        return token == null ? digests : digests.minus(new TokenDigest(token));
    }

    /** Omits the keys, since this text is logged. */
    @Override
    public String toString() {
        return scram.size() + " SCRAM credentials, " + aclsById.size() + " access rules, "
                + tokens.size() + " delegation tokens";
    }
}
