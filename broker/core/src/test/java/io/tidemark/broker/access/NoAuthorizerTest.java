package io.tidemark.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.access.Acls;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.sim.LoggedLines;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NoAuthorizerTest {
    @RegisterExtension
    final LoggedLines log = new LoggedLines(NoAuthorizer.class);

    @Test
    void aBrokerWarnsOnceOfAclsThatItDoesNotEnforce() {
        NoAuthorizer authorization = new NoAuthorizer();
        authorization.onDelta(ClusterImage.EMPTY.replay(List.of(), 1));
        assertThat(log.messages()).isEmpty();

        ClusterDelta secured = ClusterImage.EMPTY
                .replay(List.of(Acls.added(Acls.allow("User:ann", AclOperation.READ, "orders").build())), 1);
        authorization.onDelta(secured);
        authorization.onDelta(secured.after().replay(List.of(), 2));
        assertThat(log.messages()).singleElement().asString().contains("authorizer.class.name");
    }
}
