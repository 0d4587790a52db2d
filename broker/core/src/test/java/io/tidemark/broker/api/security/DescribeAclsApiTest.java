package io.tidemark.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which ACLs a filter finds (KIP-290). */
class DescribeAclsApiTest {
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.replay(List.of(
            acl(1, PatternType.LITERAL, "orders", "User:ann"),
            acl(2, PatternType.PREFIXED, "ord", "User:bob"),
            acl(3, PatternType.LITERAL, "*", "User:eve"),
            acl(4, PatternType.LITERAL, "orders", "User:bob"),
            acl(5, PatternType.LITERAL, "bills", "User:ann")), 5).after();

    private static MetadataRecord acl(long id, PatternType pattern, String topic, String principal) {
        return MetadataRecord.newBuilder()
                .setAclAdded(AclAdded.newBuilder().setId(UuidValues.of(new Uuid(1, id)))
                        .setResourceType(ResourceType.TOPIC.code()).setResourceName(topic)
                        .setPatternType(pattern.code())
                        .setPrincipal(principal).setHost("*").setOperation(AclOperation.READ.code())
                        .setPermissionType(AclPermissionType.ALLOW.code()))
                .build();
    }

    private static DescribeAclsRequestData filter(PatternType pattern, @Nullable String topic) {
        return new DescribeAclsRequestData().setResourceTypeFilter(ResourceType.TOPIC.code())
                .setResourceNameFilter(topic).setPatternTypeFilter(pattern.code()).setPrincipalFilter(null)
                .setHostFilter(null).setOperation(AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code());
    }

    private static List<String> found(DescribeAclsRequestData filter) {
        DescribeAclsResponseData response = DescribeAclsApi.describe(IMAGE, filter);
        assertThat(response.errorCode()).isZero();
        return response.resources().stream().flatMap(resource -> resource.acls().stream()
                .map(AclDescription::principal).map(each -> resource.resourceName() + " " + each)).toList();
    }

    @Test
    void eachPatternTypeFindsItsOwnAcls() {
        assertThat(found(filter(PatternType.LITERAL, "orders"))).containsExactly("orders User:ann",
                "orders User:bob");
        assertThat(found(filter(PatternType.PREFIXED, "ord"))).containsExactly("ord User:bob");
        assertThat(found(filter(PatternType.ANY, "ord"))).containsExactly("ord User:bob");
        assertThat(found(filter(PatternType.ANY, null))).hasSize(5);
    }

    @Test
    void matchFindsAllThatCountForAResource() {
        assertThat(found(filter(PatternType.MATCH, "orders"))).containsExactly("* User:eve", "ord User:bob",
                "orders User:ann", "orders User:bob");
    }

    @Test
    void anUnknownCodeIsAnError() {
        assertThat(DescribeAclsApi.describe(IMAGE, filter(PatternType.ANY, null).setOperation((byte) 99))
                .errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
    }
}
