package io.tidemark.testing.conformance.plugin;

import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;

/** A principal builder whose principals are of a subclass. */
public final class TeamPrincipals extends DefaultKafkaPrincipalBuilder {
    static final class TeamPrincipal extends KafkaPrincipal {
        TeamPrincipal(String name) {
            super(USER_TYPE, name);
        }
    }

    public TeamPrincipals() {
        super(null, null);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
        return new TeamPrincipal(super.deserialize(bytes).getName());
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        return new TeamPrincipal(super.build(context).getName());
    }
}
