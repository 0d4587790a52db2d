package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MirrorChanged;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The part of a round that lists what the operator must carry over: SCRAM users, delegation tokens, group configs. */
record UncopiedState(SourceAdmin.Broker source, ClusterImage image, SyncFindings findings) {
    private static final byte GROUP_RESOURCE = org.apache.kafka.common.config.ConfigResource.Type.GROUP.id();

    void list(MirrorChanged mirror) {
        if (mirror.getCopiesAccess() && source.supports(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS))
            findings.inform("user", this::listUsers);
        if (mirror.getCopiesAccess() && source.supports(ApiKeys.DESCRIBE_DELEGATION_TOKEN))
            findings.inform("token", this::listTokens);
        if (!mirror.getGroups().isEmpty() && source.supports(ApiKeys.LIST_CONFIG_RESOURCES))
            findings.inform("group config", () -> listGroupConfigs(MirrorScope.groups(mirror)));
    }

    /** An empty list asks for all users. So does null, but Kafka then sends no response if the right is missing. */
    private void listUsers() {
        var response = source.call(new DescribeUserScramCredentialsRequestData(),
                DescribeUserScramCredentialsResponseData.class);
        SyncFailure.requireSuccess(response.errorCode(), "SCRAM users", "Describe");
        Set<String> here = image.access().scram().keySet().stream().map(ScramKey::user)
                .collect(Collectors.toSet());
        response.results().stream().filter(each -> !here.contains(each.user()))
                .forEach(each -> findings.note("user",
                        each.user(),
                        "A SCRAM password cannot be read from the source: create the user here."));
    }

    /** An error means that the source has no tokens, or shows none on this listener. */
    private void listTokens() {
        source.call(new DescribeDelegationTokenRequestData().setOwners(null),
                DescribeDelegationTokenResponseData.class)
                .tokens().forEach(each -> findings.note("token", each.tokenId(),
                        "Delegation tokens are not copied: " + each.principalName()
                                + " needs a new one here."));
    }

    private void listGroupConfigs(Predicate<String> isSelected) {
        var response = source.call(
                new ListConfigResourcesRequestData().setResourceTypes(List.of(GROUP_RESOURCE)),
                ListConfigResourcesResponseData.class);
        SyncFailure.requireSuccess(response.errorCode(), "group configs", "DescribeConfigs");
        response.configResources().stream().map(each -> each.resourceName()).filter(isSelected)
                .filter(name -> image.configs().of(new ConfigResource(ConfigResourceType.GROUP, name))
                        .isEmpty())
                .forEach(name -> findings.note("group config", name,
                        "The configs of a group are not copied: set them here."));
    }
}
