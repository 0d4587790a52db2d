package io.tidemark.testing.conformance.admin;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of DescribeCluster. */
final class DescribeClusterScenarios {
    @Scenario("every version")
    void everyVersion(ScenarioClient client) {
        client.each("DescribeCluster", ApiKeys.DESCRIBE_CLUSTER, version -> new DescribeClusterRequestData());
    }

    @Scenario("with authorized operations")
    void authorizedOperations(ScenarioClient client) {
        client.each("DescribeCluster", ApiKeys.DESCRIBE_CLUSTER,
                version -> new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
    }

    @Scenario("controllers asked for at a broker, and kinds of endpoint that do not exist")
    void endpointTypes(ScenarioClient client) {
        for (int version : new int[] {1, 2}) {
            for (int type : new int[] {2, 0, 3, 127})
                client.step("endpoint type " + type,
                        new DescribeClusterRequestData().setEndpointType((byte) type), version);
        }
    }

    @Scenario("fenced brokers included")
    void fenced(ScenarioClient client) {
        client.step("fenced", new DescribeClusterRequestData().setIncludeFencedBrokers(true), 2);
    }
}
