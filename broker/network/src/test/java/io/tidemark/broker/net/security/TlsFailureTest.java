package io.tidemark.broker.net.security;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsFailureTest {
    @ParameterizedTest
    @CsvSource({"OPENSSL_internal:NO_SHARED_CIPHER, there is no cipher suite",
        "(handshake_failure) no cipher suites in common, there is no cipher suite",
        "OPENSSL_internal:SSLV3_ALERT_HANDSHAKE_FAILURE, the peer has aborted the handshake",
        "(handshake_failure) Received fatal alert: handshake_failure, the peer has aborted the handshake"})
    void cipherSuitesAreBlamedOnlyWhereTheEngineNamesThem(String message, String cause) {
        assertThat(TlsFailure.of(new SSLHandshakeException(message)).cause()).startsWith(cause);
    }

    @Test
    void aJavaClientThatClosesAfterItsHelloHasAbortedTheHandshake() {
        assertThat(TlsFailure.of(new SSLHandshakeException("OPENSSL_internal:BAD_PACKET_LENGTH")).cause())
                .isEqualTo("the peer has aborted the handshake");
    }
}
