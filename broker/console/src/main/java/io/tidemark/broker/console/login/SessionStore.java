package io.tidemark.broker.console.login;

import com.google.protobuf.ByteString;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.TokenSecret;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Keeps the credentials of each session, encrypted with its token, which only the browser keeps. */
final class SessionStore {
    static final long IDLE_MS = TimeUnit.HOURS.toMillis(1);
    static final long LIFETIME_MS = TimeUnit.HOURS.toMillis(12);
    static final int MAX_PER_USER = 16;
    private static final int MAX_SESSIONS = 1_024;
    private static final int KEY_BITS = 256;
    private static final int TAG_BITS = 128;
    private static final int NONCE_BYTES = 12;

    private record SealedText(long nonce, ByteString bytes) {}

    private record SealedSecrets(SealedText credentials, SealedText refreshToken, long renewAtMs) {}

    private record BrowserSession(String user, SealedSecrets secrets, long openedMs, long usedMs) {}

    private final Clock clock;
    /** By the hashes of their tokens; the least recently used first. */
    private final SequencedMap<ByteString, BrowserSession> sessions = new LinkedHashMap<>();
    private long lastNonce;

    SessionStore(Clock clock) {
        this.clock = clock;
    }

    /** Returns a random text that nobody can guess. */
    static String newToken() {
        try {
            KeyGenerator keys = KeyGenerator.getInstance("AES");
            keys.init(KEY_BITS);
            return HexFormat.of().formatHex(keys.generateKey().getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES", e);
        }
    }

    /** Returns the token of a new session. */
    String open(String user, SessionSecrets secrets) {
        List<ByteString> own = sessions.entrySet().stream()
                .filter(each -> each.getValue().user().equals(user)).map(Map.Entry::getKey).toList();
        if (own.size() == MAX_PER_USER)
            sessions.remove(own.getFirst());
        if (sessions.size() == MAX_SESSIONS)
            sessions.pollFirstEntry();
        String token = newToken();
        long nowMs = clock.monotonicMs();
        sessions.put(hash(token), new BrowserSession(user, seal(token, secrets), nowMs, nowMs));
        return token;
    }

    Optional<SessionSecrets> secrets(String token) {
        BrowserSession session = sessions.remove(hash(token));
        long nowMs = clock.monotonicMs();
        if (session == null || nowMs - session.usedMs() >= IDLE_MS
                || nowMs - session.openedMs() >= LIFETIME_MS)
            return Optional.empty();
        sessions.put(hash(token),
                new BrowserSession(session.user(), session.secrets(), session.openedMs(), nowMs));
        SealedSecrets sealed = session.secrets();
        return Optional.of(new SessionSecrets(unseal(token, sealed.credentials()),
                unseal(token, sealed.refreshToken()), sealed.renewAtMs()));
    }

    /** Does nothing if the session has ended, and does not extend its lifetime. */
    void replace(String token, SessionSecrets secrets) {
        sessions.computeIfPresent(hash(token), (_, session) -> new BrowserSession(session.user(),
                seal(token, secrets), session.openedMs(), session.usedMs()));
    }

    void close(String token) {
        sessions.remove(hash(token));
    }

    static ByteString hash(String token) {
        return TokenSecret.digest(token.getBytes(StandardCharsets.UTF_8));
    }

    private SealedSecrets seal(String token, SessionSecrets secrets) {
        return new SealedSecrets(seal(token, secrets.credentials()), seal(token, secrets.refreshToken()),
                secrets.renewAtMs());
    }

    private SealedText seal(String token, String text) {
        lastNonce++;
        return new SealedText(lastNonce,
                crypt(Cipher.ENCRYPT_MODE, token, lastNonce, ByteString.copyFromUtf8(text)));
    }

    private static String unseal(String token, SealedText sealed) {
        return crypt(Cipher.DECRYPT_MODE, token, sealed.nonce(), sealed.bytes()).toStringUtf8();
    }

    private static ByteString crypt(int mode, String token, long nonce, ByteString input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(HexFormat.of().parseHex(token), "AES"),
                    new GCMParameterSpec(TAG_BITS, ByteBuffer.allocate(NONCE_BYTES).putLong(nonce).array()));
            return ByteString.copyFrom(cipher.doFinal(input.toByteArray()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES", e);
        }
    }
}
