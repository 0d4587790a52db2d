package io.tidemark.common.sasl;

import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ScramKey;

/** What a client has logged in with. A new password leaves it in place, so that a rotation disconnects nobody. */
public sealed interface LoginAccount {
    /** Returns whether the newest metadata and settings still have it. Quick enough for each request. */
    boolean exists(AccessImage access, ServerMechanisms offered);

    record ScramUser(ScramKey key) implements LoginAccount {
        @Override
        public boolean exists(AccessImage access, ServerMechanisms offered) {
            return access.credential(key) != null;
        }
    }

    record IssuedToken(String id) implements LoginAccount {
        @Override
        public boolean exists(AccessImage access, ServerMechanisms offered) {
            return access.tokens().containsKey(id);
        }
    }

    /** A user in the listener's {@code sasl.jaas.config}. */
    record JaasUser(String name) implements LoginAccount {
        @Override
        public boolean exists(AccessImage access, ServerMechanisms offered) {
            return offered.hasJaasUser(name);
        }
    }

    /** One of an issuer of access tokens, of Kerberos or of a plug-in, none of which reports a removal. */
    record ExternalUser() implements LoginAccount {
        @Override
        public boolean exists(AccessImage access, ServerMechanisms offered) {
            return true;
        }
    }
}
