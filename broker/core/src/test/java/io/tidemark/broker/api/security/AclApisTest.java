package io.tidemark.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the responses to requests about ACLs without an authorizer. */
class AclApisTest {
    @Test
    void eachRuleIsRefusedSeparately() {
        CreateAclsRequestData creations = new CreateAclsRequestData()
                .setCreations(List.of(new AclCreation(), new AclCreation()));
        assertThat(((CreateAclsResponseData) SecurityChangeApis.withoutAuthorizer(ApiKeys.CREATE_ACLS,
                creations)).results())
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.SECURITY_DISABLED, Errors.SECURITY_DISABLED);
        assertThat(((CreateAclsResponseData) SecurityChangeApis.withoutAuthorizer(ApiKeys.CREATE_ACLS,
                new CreateAclsRequestData())).results()).isEmpty();
        DeleteAclsRequestData deletions = new DeleteAclsRequestData()
                .setFilters(List.of(new DeleteAclsFilter()));
        assertThat(((DeleteAclsResponseData) SecurityChangeApis.withoutAuthorizer(ApiKeys.DELETE_ACLS,
                deletions))
                .filterResults())
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.SECURITY_DISABLED);
    }
}
