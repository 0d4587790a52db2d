package io.tidemark.controller.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoterAddressesTest {
    private final VoterAddresses addresses = new VoterAddresses(
            List.of(new Voter(1, "old", 1), new Voter(2, "two", 2)), List.of(), List.of("CONTROLLER"));

    private static HelloResponse helloResponse(int epoch, int id, String host) {
        return HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).setClusterId("ours")
                .setActiveController(ActiveController.newBuilder().setNodeId(id).setEpoch(epoch))
                .addVoters(VoterAddress.newBuilder().setNodeId(id).setHost(host).setPort(9)).build();
    }

    private void assertAt(int id, String host) {
        assertThat(addresses.address(id)).isNotNull().extracting(InetSocketAddress::getHostString)
                .isEqualTo(host);
    }

    @Test
    void aControllerThatTheFileLacksIsKnownOnceAnotherHasReportedIt() {
        assertThat(addresses.address(4)).isNull();
        assertThat(addresses.update(helloResponse(3, 4, "four"))).isTrue();
        assertThat(addresses.update(helloResponse(3, 4, "four"))).isFalse();
        assertThat(addresses.ids()).containsExactly(1, 2, 4);
        assertAt(4, "four");
    }

    @Test
    void theOtherSourcesAreTriedWhenAnAddressFails() {
        addresses.update(helloResponse(3, 1, "reported"));

        addresses.onUnreachable(1, InetSocketAddress.createUnresolved("reported", 9));
        assertAt(1, "old");
        assertAt(1, "old");

        addresses.onUnreachable(1, InetSocketAddress.createUnresolved("old", 1));
        assertAt(1, "reported");
    }

    @Test
    void theSourceWithTheLatestEpochWinsAndTheFileComesLast() {
        addresses.update(helloResponse(3, 1, "new"));
        assertAt(1, "new");
        assertThat(addresses.update(helloResponse(2, 1, "outdated"))).isFalse();
        ClusterImage image = ClusterImage.EMPTY.replay(MetadataRecord
                .newBuilder().setVoterAdded(VoterAdded.newBuilder()
                        .setVoterId(1).addListeners(
                                Listener.newBuilder().setName("CONTROLLER").setHost("newest").setPort(9)))
                .build());
        addresses.update(image.quorum(), 4);
        assertAt(1, "newest");
        addresses.update(helloResponse(5, 1, "moved again"));
        assertAt(1, "moved again");
        assertAt(2, "two");
    }

    @Test
    void responsesWithoutAClusterAndRefusalsNameNoVoters() {
        assertThat(addresses.update(helloResponse(3, 4, "four").toBuilder().clearClusterId().build()))
                .isFalse();
        assertThat(addresses
                .update(helloResponse(3, 4, "four").toBuilder().setStatus(CallStatus.REFUSED).build()))
                .isFalse();
        assertThat(addresses.ids()).containsExactly(1, 2);
    }
}
