package io.tidemark.common.sasl;

import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import java.util.Optional;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCredentialCallback;

/** Finds the SCRAM credential of a user, or of a delegation token, in the newest metadata. */
final class ScramCallbacks implements LoginCallbacks {
    private final ScramMechanism mechanism;
    private final Supplier<AccessImage> access;
    private final Optional<TokenSecret> secret;
    private String user = "";
    private boolean hasCredential;
    private boolean isToken;
    private Optional<Objection> objection = Optional.empty();

    /** @param secret of delegation tokens; empty if the node has none */
    ScramCallbacks(ScramMechanism mechanism, Supplier<AccessImage> access, Optional<TokenSecret> secret) {
        this.secret = secret;
        this.mechanism = mechanism;
        this.access = access;
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback each : callbacks) {
            switch (each) {
                case NameCallback name -> user = String.valueOf(name.getDefaultName());
                case DelegationTokenCredentialCallback token -> findToken(token);
                case ScramCredentialCallback credential -> find(credential);
                default -> throw new UnsupportedCallbackException(each);
            }
        }
    }

    private void find(ScramCredentialCallback callback) {
        ScramCredentialChanged found = user.isEmpty() ? null
                : access.get().credential(new ScramKey(user, mechanism));
        if (found == null) {
            objection = Optional.of(new Objection("unknown user",
                    "User:" + user + " has no credential for " + mechanism.name().replace('_', '-'), user));
            return;
        }
        hasCredential = true;
        callback.scramCredential(new ScramCredential(found.getSalt().toByteArray(),
                found.getStoredKey().toByteArray(), found.getServerKey().toByteArray(),
                found.getIterations()));
    }

    private void findToken(DelegationTokenCredentialCallback callback) {
        DelegationTokenChanged token = access.get().tokens().get(user);
        if (secret.isEmpty() || token == null || !secret.get().hasMade(token)) {
            objection = Optional.of(new Objection("unknown delegation token", secret.isEmpty()
                    ? "it logs in with a delegation token, and delegation.token.secret.key is not set"
                    : "there is no delegation token " + user));
            return;
        }
        hasCredential = true;
        isToken = true;
        callback.tokenOwner(TokenSecret.describe(token).owner().getName());
        callback.tokenExpiryTimestamp(Math.min(token.getExpiresAtMs(), token.getRenewableUntilMs()));
        callback.scramCredential(secret.get().credential(token.getTokenId(), mechanism));
    }

    @Override
    public LoginAccount account() {
        return isToken ? new LoginAccount.IssuedToken(user)
                : new LoginAccount.ScramUser(new ScramKey(user, mechanism));
    }

    @Override
    public Optional<Objection> objection(Throwable refusal) {
        String message = String.valueOf(refusal.getMessage());
        if (hasCredential && message.contains("nonce"))
            return Optional.of(new Objection("wrong nonce", "the client of User:" + user
                    + " repeats its nonce wrongly, as librdkafka before 2.6.1 does: update it, or use PLAIN"));
        return hasCredential && message.contains("credentials")
                ? Optional
                        .of(new Objection("wrong password", "User:" + user + " sent a wrong password", user))
                : objection;
    }
}
