package io.tidemark.broker.net.security;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Why a TLS handshake failed. The peer is a client, or another broker.
 *
 * @param cause identifies the cause; does not quote the peer's input
 * @param remedy tells the operator what to change
 */
public record TlsFailure(String cause, String remedy) {
    /** A client speaks TLS where the listener does not. */
    public static final TlsFailure UNEXPECTED = new TlsFailure(
            "the client uses TLS, but the listener does not",
            "set the client's security.protocol to the listener's, or let it connect to one with TLS");

    /** The peer has closed the connection, as probes of a port do. */
    public static final TlsFailure CLOSED = new TlsFailure("the peer has closed the connection",
            "look for the reason in its log");

    /** How deep the causes of an exception are searched. */
    private static final int MAX_DEPTH = 16;

    /** A cause that only the message of an engine tells; those of BoringSSL and of Java differ. */
    private record KnownMessage(Pattern message, TlsFailure failure) {
        KnownMessage(String message, String cause, String remedy) {
            this(Pattern.compile(message), new TlsFailure(cause, remedy));
        }
    }

    private static final List<KnownMessage> MESSAGES = List.of(
            new KnownMessage("did_not_return_a_certificate",
                    "the client has no certificate from a CA that this node trusts, or its key is not RSA, P-256 or P-384",
                    "give it one in its ssl.keystore, add its CA to this node's ssl.truststore, or set ssl.provider=SunJSSE for other keys"),
            new KnownMessage("empty client certificate chain",
                    "the client has no certificate from a CA that this node trusts",
                    "give it one in its ssl.keystore, or add its CA to this node's ssl.truststore"),
            new KnownMessage("alert.*(certificate|unknown_ca)", "the peer rejects this node's certificate",
                    "check the certificate's expiry and names, and the peer's ssl.truststore"),
            new KnownMessage("protocol|version",
                    "the peer supports none of the enabled TLS versions",
                    "compare ssl.enabled.protocols on both sides"),
            new KnownMessage("cipher", "there is no cipher suite that both sides allow",
                    "compare ssl.cipher.suites on both sides"),
            // BoringSSL takes the unencrypted alert of a Java client that gives up for a truncated record.
            new KnownMessage("handshake_failure|bad_packet_length", "the peer has aborted the handshake",
                    "look for the reason in its log, such as a timeout or no common cipher suite"),
            new KnownMessage("no name matching|no subject alternative|hostname",
                    "the peer's certificate does not match its host name",
                    "issue one with that host among its subject alternative names, or correct advertised.listeners"));

    /** Returns the cause and the remedy in one line. */
    public String sentence() {
        return cause + "; " + remedy;
    }

    /** Finds the cause of a failed handshake. */
    public static TlsFailure of(Throwable failure) {
        TlsFailure told = null;
        Throwable each = failure;
        for (int depth = 0; each != null && depth < MAX_DEPTH; depth++) {
            TlsFailure known = byType(each);
            if (known != null)
                return known;
            told = told == null ? byMessage(String.valueOf(each.getMessage())) : told;
            each = each.getCause();
        }
        return told == null
                ? new TlsFailure("the TLS handshake failed: " + failure.getMessage(),
                        "compare the settings of both sides")
                : told;
    }

    private static @Nullable TlsFailure byType(Throwable failure) {
        return switch (failure) {
            case NotSslRecordException _ -> new TlsFailure("the peer does not use TLS",
                    "set its security.protocol to SSL or SASL_SSL, or let it connect to another listener");
            case SslHandshakeTimeoutException _ ->
                new TlsFailure("the peer did not complete the TLS handshake in time",
                        "check the network, and whether the peer uses TLS");
            case CertificateExpiredException _ ->
                new TlsFailure("the peer's certificate has expired", "renew it");
            case CertificateNotYetValidException _ ->
                new TlsFailure("the peer's certificate is not valid yet",
                        "compare the clocks of both machines");
            case CertPathBuilderException _ -> foreign();
            case CertPathValidatorException invalid when invalid.getCause() == null -> foreign();
            case RejectedExecutionException _ ->
                new TlsFailure("too many concurrent TLS handshakes",
                        "look for clients that reconnect frequently");
            case IOException closed when !(closed instanceof SSLException) -> CLOSED;
            default -> null;
        };
    }

    private static TlsFailure foreign() {
        return new TlsFailure("the peer's certificate is signed by a CA that this node does not trust",
                "add the CA to this node's ssl.truststore, or give the peer another certificate");
    }

    private static @Nullable TlsFailure byMessage(String message) {
        String lower = message.toLowerCase(Locale.ROOT);
        return MESSAGES.stream().filter(each -> each.message().matcher(lower).find()).findFirst()
                .map(KnownMessage::failure).orElse(null);
    }
}
