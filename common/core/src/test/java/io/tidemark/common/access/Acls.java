package io.tidemark.common.access;

import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** Builds the records of ACLs. */
public final class Acls {
    private Acls() {}

    /** Returns an ACL that allows the principal something with a topic from all hosts. */
    public static AclAdded.Builder allow(String principal, AclOperation operation, String topic) {
        return AclAdded.newBuilder().setId(UuidValues.of(Uuid.randomUuid())).setPrincipal(principal)
                .setOperation(operation.code()).setResourceType(ResourceType.TOPIC.code())
                .setResourceName(topic)
                .setPatternType(PatternType.LITERAL.code()).setHost("*")
                .setPermissionType(AclPermissionType.ALLOW.code());
    }

    static AclAdded.Builder deny(String principal, AclOperation operation, String topic) {
        return allow(principal, operation, topic).setPermissionType(AclPermissionType.DENY.code());
    }

    public static MetadataRecord added(AclAdded acl) {
        return MetadataRecord.newBuilder().setAclAdded(acl).build();
    }

    static MetadataRecord removed(AclAdded acl) {
        return MetadataRecord.newBuilder().setAclRemoved(AclRemoved.newBuilder().setId(acl.getId())).build();
    }
}
