package io.tidemark.broker.http;

import static io.tidemark.common.metadata.record.ScramMechanism.SCRAM_SHA_256;
import static io.tidemark.common.metadata.record.ScramMechanism.SCRAM_SHA_512;

import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.sasl.ServerLogin;
import io.tidemark.common.sasl.ServerMechanism;
import io.tidemark.common.sasl.ServerMechanisms;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Checks the header Authorization by the SASL mechanisms of a listener. Safe on any thread; takes milliseconds. */
record CredentialCheck(ListenerAuthentication listener, Supplier<AccessImage> access, Clock clock) {
    /** How long the check of a token holds, since its issuer may withdraw the key that has signed it. */
    private static final long TOKEN_RECHECK_MS = 60_000;
    private static final Pattern HEADER = Pattern.compile("(?i)(Basic|Bearer) +([\\w.~+/=-]+)");
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("([^:\\x00]+):([^\\x00]+)");
    private static final Denied MALFORMED = new Denied("malformed login",
            "its header Authorization has neither Basic with a user and a password, nor Bearer with a token");

    sealed interface Result {}

    /** @param isCurrent cheaply tells whether another check would have the same result */
    record Verified(String user, BooleanSupplier isCurrent) implements Result {}

    /** The fields are those of {@link Objection}. */
    record Denied(String kind, String sentence) implements Result {}

    Result check(String header) {
        Matcher parts = HEADER.matcher(header);
        if (!parts.matches())
            return MALFORMED;
        ServerMechanisms offered = listener.mechanisms();
        Result result = parts.group(1).equalsIgnoreCase("Basic") ? basic(offered, parts.group(2))
                : bearer(offered, parts.group(2));
        return result instanceof Verified(String user, BooleanSupplier isCurrent)
                ? new Verified(user, () -> listener.mechanisms().equals(offered) && isCurrent.getAsBoolean())
                : result;
    }

    private Result basic(ServerMechanisms offered, String encoded) {
        Matcher pair = USER_AND_PASSWORD.matcher(decode(encoded));
        if (!pair.matches())
            return MALFORMED;
        String user = pair.group(1);
        Result result = new Denied("unknown user",
                "User:" + user + " has no password for " + offered.labels());
        for (String label : offered.labels()) {
            Optional<Result> next = password(offered.find(label).orElseThrow(), user, pair.group(2));
            result = next.orElse(result);
            if (result instanceof Verified)
                break;
        }
        return result;
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    /** Returns nothing if the mechanism has no such user. */
    private Optional<Result> password(ServerMechanism mechanism, String user, String password) {
        return switch (mechanism.mechanism()) {
            case PLAIN -> Optional.of(login(mechanism, "\0" + user + "\0" + password))
                    .filter(result -> !(result instanceof Denied denied
                            && denied.kind().equals("unknown user")));
            case SCRAM_SHA_256 ->
                scram(ScramMechanism.SCRAM_SHA_256, new ScramKey(user, SCRAM_SHA_256), password);
            case SCRAM_SHA_512 ->
                scram(ScramMechanism.SCRAM_SHA_512, new ScramKey(user, SCRAM_SHA_512), password);
            case OAUTHBEARER -> Optional.empty();
        };
    }

    private Optional<Result> scram(ScramMechanism hash, ScramKey key, String password) {
        return Optional.ofNullable(access.get().credential(key)).map(stored -> matches(hash, stored, password)
                ? new Verified(key.user(), () -> Objects.equals(stored, access.get().credential(key)))
                : new Denied("wrong password", "User:" + key.user() + " sent a wrong password"));
    }

    private static boolean matches(ScramMechanism hash, ScramCredentialChanged stored, String password) {
        try {
            ScramFormatter scram = new ScramFormatter(hash);
            byte[] salted = scram.saltedPassword(password, stored.getSalt().toByteArray(),
                    stored.getIterations());
            return MessageDigest.isEqual(scram.storedKey(scram.clientKey(salted)),
                    stored.getStoredKey().toByteArray());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + hash, e);
        }
    }

    private Result bearer(ServerMechanisms offered, String token) {
        return offered.find(SaslMechanism.OAUTHBEARER.label())
                .map(mechanism -> login(mechanism, "n,,\1auth=Bearer " + token + "\1\1"))
                .orElseGet(() -> new Denied("unknown mechanism",
                        "it sent an access token, but the listener offers " + offered.labels()));
    }

    /** Logs in by a mechanism that takes one message: PLAIN (RFC 4616) or OAUTHBEARER (RFC 7628). */
    private Result login(ServerMechanism mechanism, String message) {
        ServerLogin login = mechanism.begin();
        LoginProgress progress = login.evaluate(message.getBytes(StandardCharsets.UTF_8));
        // OAUTHBEARER refuses a token only after the client has acknowledged the error.
        if (progress instanceof LoginProgress.Challenge)
            progress = login.evaluate(new byte[] {1});
        return switch (progress) {
            case LoginProgress.Complete complete -> untilExpiry(complete.user(), complete.expiresAtMs());
            case LoginProgress.Refused refused ->
                new Denied(refused.objection().kind(), refused.objection().sentence());
            case LoginProgress.Challenge _ -> MALFORMED;
        };
    }

    private Result untilExpiry(String user, OptionalLong expiresAtMs) {
        if (expiresAtMs.isEmpty())
            return new Verified(user, () -> true);
        long recheckMs = clock.monotonicMs() + TOKEN_RECHECK_MS;
        BooleanSupplier isCurrent = () -> clock.wallMs() <= expiresAtMs.getAsLong()
                && clock.monotonicMs() < recheckMs;
        return isCurrent.getAsBoolean() ? new Verified(user, isCurrent)
                : new Denied("expired", "the credentials of User:" + user + " have expired");
    }
}
