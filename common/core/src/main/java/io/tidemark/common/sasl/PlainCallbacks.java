package io.tidemark.common.sasl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Predicate;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;

/** Checks a password by the users in {@code sasl.jaas.config}. */
final class PlainCallbacks implements LoginCallbacks {
    private final PlainServerCallbackHandler users;
    private final Predicate<String> isUser;
    private String user = "";
    private boolean isAuthenticated;

    /**
     * Creates the callbacks of one login.
     *
     * @param users checks the password
     * @param isUser whether there is a user with a name
     */
    PlainCallbacks(PlainServerCallbackHandler users, Predicate<String> isUser) {
        this.users = users;
        this.isUser = isUser;
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        try {
            users.handle(callbacks);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Callback each : callbacks) {
            if (each instanceof NameCallback name)
                user = String.valueOf(name.getDefaultName());
            if (each instanceof PlainAuthenticateCallback password)
                isAuthenticated = password.authenticated();
        }
    }

    @Override
    public LoginAccount account() {
        return new LoginAccount.JaasUser(user);
    }

    @Override
    public Optional<Objection> objection(Throwable refusal) {
        if (user.isEmpty() || isAuthenticated)
            return Optional.empty();
        return Optional.of(isUser.test(user)
                ? new Objection("wrong password", "User:" + user + " sent a wrong password", user)
                : new Objection("unknown user", "User:" + user + " is not in sasl.jaas.config", user));
    }
}
