package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** What the access and audit rules of requests about groups share. */
final class GroupRights {
    private GroupRights() {}

    static AccessRight read(String group) {
        return new AccessRight(AclOperation.READ, ResourceType.GROUP, group);
    }

    /** Returns the right that an administrative request needs on its group. */
    static AccessRight of(ApiKeys key, String group) {
        return new AccessRight(ApiOperations.of(key), ResourceType.GROUP, group);
    }

    /** A regular expression finds only topics that the client may describe; names must all be of such topics. */
    static List<AccessRight> ofMember(String group, @Nullable List<String> topics) {
        List<AccessRight> needed = new ArrayList<>();
        needed.add(read(group));
        if (topics != null)
            topics.forEach(
                    each -> needed.add(new AccessRight(AclOperation.DESCRIBE, ResourceType.TOPIC, each)));
        return needed;
    }

    /** Describes the deletion of a group's offsets for the audit log. */
    static Stream<AuditDraft> changeIn(String group, Stream<String> topics) {
        return topics.map(each -> AuditDraft.ofGroup(group, each, each));
    }
}
