package io.tidemark.testing.conformance.admin;

import static io.tidemark.testing.conformance.scenario.TopicRequests.metadata;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Scenarios of ApiVersions. */
final class ApiVersionsScenarios {
    static ApiVersionsRequestData request() {
        return new ApiVersionsRequestData().setClientSoftwareName("tester").setClientSoftwareVersion("1.0");
    }

    @Scenario("every version")
    void everyVersion(ScenarioClient client) {
        client.each("ApiVersions", ApiKeys.API_VERSIONS,
                version -> version < 3 ? new ApiVersionsRequestData() : request());
    }

    @Scenario("a version that does not exist is answered in version 0 with the list")
    void unsupportedVersion(ScenarioClient client) {
        for (int claimed : new int[] {9, 99, 32767}) {
            FrameConnection connection = client.connect();
            byte[] frame = FrameConnection.encode(request(), 3, 7);
            ByteBuffer.wrap(frame).putShort(Short.BYTES, (short) claimed);
            connection.sendFrame(frame);
            client.record("version " + claimed, connection.read(ApiKeys.API_VERSIONS, 0, 7));
            client.record("the connection goes on", connection.call(metadata(), 12));
        }
    }

    @Scenario("client software names and versions that break the rule")
    void softwareNames(ScenarioClient client) {
        for (String[] software : new String[][] {{"", "1"}, {"tester", ""}, {"bad name", "1"},
            {"tester", "1 0"}, {"-a", "1"}, {"a-", "1"},
            {"a.b-c", "1.2-3"}, {"ünicode", "1"}, {"a_b", "1"}}) {
            client.step("name '" + software[0] + "' version '" + software[1] + "'",
                    new ApiVersionsRequestData().setClientSoftwareName(software[0])
                            .setClientSoftwareVersion(software[1]),
                    3);
        }
    }

    @Scenario("the cluster and the node that the client expects (KIP-1242)")
    void expectedNode(ScenarioClient client) {
        String cluster = client.send(new DescribeClusterRequestData()).as(DescribeClusterResponseData.class)
                .clusterId();
        client.step("both right", request().setClusterId(cluster).setNodeId(ScenarioClient.NODE), 5);
        client.step("another cluster", request().setClusterId("another").setNodeId(ScenarioClient.NODE), 5);
        client.step("another node", request().setClusterId(cluster).setNodeId(9999), 5);
        client.step("a negative node", request().setClusterId(cluster).setNodeId(-2), 5);
        client.step("only the cluster", request().setClusterId(cluster), 5);
        client.step("only the node", request().setNodeId(ScenarioClient.NODE), 5);
    }

    @Scenario("asked twice on one connection, also after other requests")
    void again(ScenarioClient client) {
        client.step("first", request(), 3);
        client.step("metadata between", metadata(), 12);
        client.step("second", request(), 4);
    }
}
