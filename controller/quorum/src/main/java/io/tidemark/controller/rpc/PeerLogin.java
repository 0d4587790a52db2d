package io.tidemark.controller.rpc;

import com.google.protobuf.ByteString;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The result of a peer's login at a controller's port. */
sealed interface PeerLogin {
    /**
     * The peer may connect, as far as its login is concerned.
     *
     * @param principal by its login or the principal builder; empty if there is neither
     */
    record Accepted(Optional<KafkaPrincipal> principal) implements PeerLogin {}

    /** The peer has to respond to a token, in another hello. */
    record Challenged(ByteString token) implements PeerLogin {}

    /**
     * The peer has not logged in, or has another password.
     *
     * @param sentence for the operator of the controller
     */
    record Refused(String sentence) implements PeerLogin {}
}
