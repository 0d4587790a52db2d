package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.Voter;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Where a controller listens. 127.0.0.2 stands for another interface of the machine. */
class ControllerBindingTest {
    private final ControllersInProcess controllers;
    private final int port;
    private final int otherPort;

    ControllerBindingTest(@TempDir Path root) throws IOException {
        controllers = new ControllersInProcess(root);
        port = controllers.voter(1).port();
        otherPort = controllers.voter(2).port();
    }

    @AfterEach
    void stopAll() throws Exception {
        controllers.stopAll();
    }

    private void start(String settings, String voterHost, int voterPort) throws Exception {
        controllers.set(settings);
        controllers.startWith(1, List.of(new Voter(1, voterHost, voterPort))).get(20, TimeUnit.SECONDS);
    }

    private static boolean accepts(String host, int port) {
        try (Socket _ = new Socket(host, port)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void aControllerBehindAPortMappingBindsItsListener() throws Exception {
        try (ServerSocket mapping = new ServerSocket(otherPort)) {
            start("", "127.0.0.1", mapping.getLocalPort());

            assertThat(controllers.quorum().leaderId()).isEqualTo(1);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the address 127.0.0.2")
    void aListenerWithoutAHostStaysOnLoopbackWhereTheWholeQuorumIs() throws Exception {
        start("listeners=CONTROLLER://:" + port, "127.0.0.1", port);

        assertThat(accepts("127.0.0.1", port)).isTrue();
        assertThat(accepts("127.0.0.2", port)).isFalse();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the address 127.0.0.2")
    void aListenerForAllInterfacesIsOpenOnAll() throws Exception {
        start("listeners=CONTROLLER://0.0.0.0:" + port, "127.0.0.1", port);

        assertThat(accepts("127.0.0.2", port)).isTrue();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the address 127.0.0.2")
    void aFileWhoseListenerMissesTheVotersAddressStillWorks() throws Exception {
        start("", "127.0.0.2", otherPort);

        assertThat(accepts("127.0.0.1", port)).isTrue();
        assertThat(accepts("127.0.0.2", otherPort)).isTrue();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the address 127.0.0.2")
    void anAdvertisedAddressIsLeftToItsProxy() throws Exception {
        start("advertised.listeners=CONTROLLER://127.0.0.2:" + otherPort, "127.0.0.2", otherPort);

        assertThat(accepts("127.0.0.1", port)).isTrue();
        assertThat(accepts("127.0.0.2", otherPort)).isFalse();
    }

    @Test
    void aPortThatIsTakenStopsTheStart() throws Exception {
        try (ServerSocket taken = new ServerSocket(port)) {
            assertThatThrownBy(() -> start("", "127.0.0.1", taken.getLocalPort()))
                    .hasMessageContaining(
                            "Failed to bind the controller listener CONTROLLER to 127.0.0.1:" + port);
        }
    }
}
