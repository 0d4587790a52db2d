package io.tidemark.testing.conformance.admin;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of ACLs, SCRAM credentials and delegation tokens on a node without authentication. */
final class SecurityScenarios {
    @Scenario("ACLs described, made and deleted without an authorizer")
    void acls(ScenarioClient client) {
        for (int version = ApiKeys.DESCRIBE_ACLS.oldestVersion(); version <= ApiKeys.DESCRIBE_ACLS
                .latestVersion(false); version++) {
            client.step("describe", new DescribeAclsRequestData().setResourceTypeFilter((byte) 1)
                    .setPatternTypeFilter((byte) 1).setOperation((byte) 1).setPermissionType((byte) 1),
                    version);
            client.step("create",
                    new CreateAclsRequestData().setCreations(List
                            .of(new AclCreation().setResourceType((byte) 2).setResourceName(client.name("x"))
                                    .setResourcePatternType((byte) 3).setPrincipal("User:a").setHost("*")
                                    .setOperation((byte) 3).setPermissionType((byte) 3))),
                    version);
            client.step("delete",
                    new DeleteAclsRequestData().setFilters(List.of(new DeleteAclsFilter()
                            .setResourceTypeFilter((byte) 2).setResourceNameFilter(client.name("x"))
                            .setPatternTypeFilter((byte) 3).setOperation((byte) 1)
                            .setPermissionType((byte) 1))),
                    version);
        }
        client.step("create none", new CreateAclsRequestData());
        client.step("delete none", new DeleteAclsRequestData());
    }

    private static ScramCredentialUpsertion scram(String user, int mechanism, int iterations) {
        return new ScramCredentialUpsertion().setName(user).setMechanism((byte) mechanism)
                .setIterations(iterations).setSalt(new byte[10]).setSaltedPassword(new byte[32]);
    }

    private static DescribeUserScramCredentialsRequestData describe(String... users) {
        return new DescribeUserScramCredentialsRequestData()
                .setUsers(Arrays.stream(users).map(u -> new UserName().setName(u)).toList());
    }

    @Scenario("SCRAM credentials: unknown user, made, described, deleted")
    void scramRoundTrip(ScenarioClient client) {
        String user = client.name("u");
        client.step("unknown", describe(user), 0);
        client.step("twice", describe(user, user), 0);
        client.step("empty name", describe(""), 0);
        client.step("made",
                new AlterUserScramCredentialsRequestData().setUpsertions(List.of(scram(user, 1, 4096))), 0);
        client.settle(200);
        client.step("described", describe(user), 0);
        client.step("deleted", new AlterUserScramCredentialsRequestData().setDeletions(
                List.of(new ScramCredentialDeletion().setName(user).setMechanism((byte) 1))), 0);
        client.step("deleted again", new AlterUserScramCredentialsRequestData().setDeletions(
                List.of(new ScramCredentialDeletion().setName(user).setMechanism((byte) 1))), 0);
    }

    @Scenario("SCRAM credentials that are refused")
    void scramRefused(ScenarioClient client) {
        client.step("too few iterations", new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(scram(client.name("a"), 1, 10))), 0);
        client.step("too many iterations", new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(scram(client.name("b"), 1, 20000))), 0);
        client.step("unknown mechanism", new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(scram(client.name("c"), 9, 4096))), 0);
        client.step("empty user",
                new AlterUserScramCredentialsRequestData().setUpsertions(List.of(scram("", 1, 4096))), 0);
        client.step("one twice", new AlterUserScramCredentialsRequestData().setUpsertions(
                List.of(scram(client.name("d"), 1, 4096), scram(client.name("d"), 1, 5000))), 0);
        client.step("none", new AlterUserScramCredentialsRequestData(), 0);
    }

    @Scenario("delegation tokens where they are not set up")
    void delegationTokens(ScenarioClient client) {
        for (int version = 1; version <= 3; version++) {
            client.step("create", new CreateDelegationTokenRequestData().setMaxLifetimeMs(1000), version);
            client.step("describe", new DescribeDelegationTokenRequestData().setOwners(null), version);
            if (version == 3)
                break;
            client.step("renew",
                    new RenewDelegationTokenRequestData().setHmac(new byte[] {1, 2}).setRenewPeriodMs(1000),
                    version);
            client.step("expire", new ExpireDelegationTokenRequestData().setHmac(new byte[] {1, 2})
                    .setExpiryTimePeriodMs(1000), version);
        }
    }
}
