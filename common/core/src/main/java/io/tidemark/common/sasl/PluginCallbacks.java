package io.tidemark.common.sasl;

import io.tidemark.common.system.OutOfMemory;
import java.io.IOException;
import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/** Passes the callbacks of one login to the {@code sasl.server.callback.handler.class}, which all logins share. */
final class PluginCallbacks implements LoginCallbacks {
    private final AuthenticateCallbackHandler handler;
    private Optional<Objection> objection = Optional.empty();

    PluginCallbacks(AuthenticateCallbackHandler handler) {
        this.handler = handler;
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        String name = handler.getClass().getName();
        String subject = callbacks[0] instanceof NameCallback user ? "User:" + user.getDefaultName()
                : "its token";
        objection = Optional.of(new Objection("refused by a plug-in", name + " did not accept " + subject));
        try {
            handler.handle(callbacks);
        } catch (IOException | RuntimeException | Error e) {
            OutOfMemory.escalate(e);
            objection = Optional.of(new Objection("failed plug-in", name + " threw " + e));
            throw e;
        }
    }

    @Override
    public Optional<Objection> objection(Throwable refusal) {
        return objection;
    }
}
