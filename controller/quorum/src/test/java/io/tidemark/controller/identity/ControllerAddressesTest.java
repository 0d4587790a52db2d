package io.tidemark.controller.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.common.config.Voter;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryId;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.VoterAddress;
import io.tidemark.controller.rpc.Handshake;
import io.tidemark.controller.rpc.VoterRoutes.Route;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ControllerAddressesTest {
    private static final List<Voter> NAMES = List.of(at(1, "one"), at(2, "two"), at(3, "three"));

    private static Voter at(int nodeId, String host) {
        return new Voter(nodeId, host, 9093);
    }

    /** A controller with the stored configuration {@link #NAMES}, and a directory id that equals its node id. */
    private static final class Controller implements Handshake {
        final ControllerAddresses addresses;
        final AddressExchange exchange;

        Controller(Voter self, Voter... fileVoters) {
            addresses = new ControllerAddresses(self, List.of(fileVoters));
            addresses.chooseOwnName(NAMES);
            exchange = new AddressExchange(this, addresses);
        }

        @Override
        public HelloRequest hello() {
            int nodeId = addresses.self().nodeId();
            return HelloRequest.newBuilder().setNodeId(nodeId)
                    .setDirectoryId(DirectoryId.newBuilder().setHigh(nodeId)).build();
        }

        @Override
        public @Nullable String rejectionReason(String peer, HelloResponse response) {
            return null;
        }

        HelloResponse respond(HelloRequest request) {
            return exchange.respond(request, HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                    .addAllVoters(NAMES.stream().map(VoterMessages::of).toList())
                    .setNodeId(hello().getNodeId()).setDirectoryId(hello().getDirectoryId()).build());
        }

        HelloResponse respond(Controller caller) {
            return respond(caller.exchange.hello());
        }

        Route route(String name) {
            return addresses.to(new Endpoint(name, 9093));
        }

        /** The hosts of four attempts that fail. */
        List<String> attempts(String name) {
            return Stream.generate(() -> {
                Route route = route(name);
                route.onFailed();
                return route.address().getIp();
            }).limit(4).toList();
        }
    }

    @Test
    void aVoterIsSoughtWhereItAdvertisesThenByItsNameThenWhereTheFileSays() {
        Controller first = new Controller(at(1, "one"), at(2, "file"));
        assertThat(first.attempts("two")).containsExactly("two", "file", "two", "file");

        first.respond(new Controller(at(2, "moved")));

        assertThat(first.attempts("two")).containsExactly("moved", "two", "file", "moved");
    }

    @Test
    void aCopyOfAClusterWithItsOwnVotersNeverConnectsToTheOriginal() {
        Controller copy = new Controller(at(1, "copy-1"), at(1, "copy-1"), at(2, "copy-2"), at(3, "copy-3"));

        assertThat(copy.attempts("two")).containsOnly("copy-2");
        assertThat(copy.respond(HelloRequest.getDefaultInstance()).getVotersList())
                .extracting(VoterAddress::getHost)
                .containsExactly("copy-1", "copy-2", "copy-3");
    }

    @Test
    void aCopyOfAVoterIsRefusedWhileTheOriginalIsConnected() {
        Controller first = new Controller(at(1, "one"));
        Controller second = new Controller(at(2, "two"));
        Controller copy = new Controller(at(2, "copy"));
        Route route = first.route("two");
        route.onConnected(second.respond(first));

        assertThat(first.respond(copy).getRefusal()).contains("2@copy:9093", "2@two:9093",
                "copy of the other's disk");
        assertThat(second.respond(copy).getStatus()).isEqualTo(CallStatus.REFUSED);
        assertThat(first.respond(second).getStatus()).isEqualTo(CallStatus.ANSWERED);
        assertThat(first.attempts("two")).containsOnly("two");

        route.onClosed();
        assertThat(first.respond(copy).getStatus()).as("then it has moved").isEqualTo(CallStatus.ANSWERED);
    }

    @Test
    void aControllerThatIsNotAdmittedYetAttractsNoConnections() {
        Controller first = new Controller(at(1, "one"));

        first.respond(new Controller(at(2, "empty")).exchange.hello().toBuilder().clearRaftName().build());

        assertThat(first.attempts("two")).containsOnly("two");
    }

    @Test
    void aRouteAcceptsTheNodeWithItsName() {
        Controller first = new Controller(at(1, "one"));
        Route route = first.route("two");

        assertThat(route.leadsTo(new Controller(at(2, "two")).respond(first))).isTrue();
        assertThat(route.leadsTo(new Controller(at(3, "two")).respond(first))).isFalse();
        assertThat(route.leadsTo(HelloResponse.newBuilder().setNodeId(2).build())).isTrue();
        assertThat(route.leadsTo(HelloResponse.newBuilder().setNodeId(4).build())).isFalse();
    }

    @Test
    void aVoterWithAnIpv6AddressGetsANameThatRaftCanParse() {
        Voter name = new ControllerAddresses(at(1, "::1"), List.of()).chooseOwnName(List.of());

        assertThat(PeerId.parsePeer(new PeerId(name.host(), name.port(), 1).toString())).isNotNull();
    }
}
