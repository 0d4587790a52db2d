package io.tidemark.common.sasl;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/** Answers the questions of a mechanism during one login, and notes what speaks against the user. */
interface LoginCallbacks extends AuthenticateCallbackHandler {
    /**
     * Why the login cannot succeed; empty if nothing is known to speak against the user.
     *
     * @param refusal the mechanism's exception
     */
    Optional<Objection> objection(Throwable refusal);

    /** Returns what the client has logged in with, once the login is complete. */
    default LoginAccount account() {
        return new LoginAccount.ExternalUser();
    }

    /** Does nothing: the callbacks are created with what they need. */
    @Override
    default void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

    /** Does nothing: what the logins of a mechanism share is closed with the mechanism. */
    @Override
    default void close() {}
}
