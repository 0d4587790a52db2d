package io.tidemark.common.access;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The ids of the ACLs that mirrors copy. Their first half is a hash of the mirror's name, its mark, and the second one
 * of the rule: this distinguishes them from local ACLs without any further state. Stateless.
 */
public final class CopiedAclIds {
    private CopiedAclIds() {}

    public static Uuid of(long mark, byte[] rule) {
        return new Uuid(mark, hash(rule));
    }

    public static long mark(String mirror) {
        return hash(mirror.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the marks of all present mirrors. */
    public static Set<Long> marks(ClusterImage image) {
        return image.mirrors().byName().keySet().stream().map(CopiedAclIds::mark).collect(Collectors.toSet());
    }

    /** Returns the ACLs that a mirror has added. */
    public static Stream<AclAdded> copiedBy(ClusterImage image, String mirror) {
        long own = mark(mirror);
        return image.access().acls().stream().filter(each -> each.getId().getHigh() == own);
    }

    /** Returns the ACLs that no present mirror has added, and so none removes. */
    public static Stream<StandardAcl> uncopied(ClusterImage image) {
        Set<Long> marks = marks(image);
        return image.access().acls().stream().filter(each -> !marks.contains(each.getId().getHigh()))
                .map(StandardAcl::of);
    }

    private static long hash(byte[] bytes) {
        UUID digest = UUID.nameUUIDFromBytes(bytes);
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }
}
