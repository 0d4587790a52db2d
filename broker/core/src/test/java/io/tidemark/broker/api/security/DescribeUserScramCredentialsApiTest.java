package io.tidemark.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests which SCRAM credentials are returned (KIP-554). */
class DescribeUserScramCredentialsApiTest {
    private static MetadataRecord credential(String user, ScramMechanism mechanism) {
        ByteString secret = ByteString.copyFromUtf8("secret");
        return MetadataRecord.newBuilder()
                .setScramCredentialChanged(ScramCredentialChanged.newBuilder().setUser(user)
                        .setMechanism(mechanism).setSalt(secret).setStoredKey(secret).setServerKey(secret)
                        .setIterations(4096))
                .build();
    }

    private static DescribeUserScramCredentialsResponseData credentials(String... users) {
        ClusterImage image = ClusterImage.EMPTY.replay(credential("bob", ScramMechanism.SCRAM_SHA_512))
                .replay(credential("alice", ScramMechanism.SCRAM_SHA_256))
                .replay(credential("alice", ScramMechanism.SCRAM_SHA_512));
        return DescribeUserScramCredentialsApi.describe(image, new DescribeUserScramCredentialsRequestData()
                .setUsers(Stream.of(users).map(each -> new UserName().setName(each)).toList()));
    }

    @Test
    void mechanismsAndIterationsAreReturnedWithoutSecrets() {
        DescribeUserScramCredentialsResult alice = credentials("alice").results().getFirst();
        assertThat(alice.credentialInfos()).extracting(each -> (int) each.mechanism()).containsExactly(1, 2);
        assertThat(alice.credentialInfos()).allMatch(each -> each.iterations() == 4096);
        assertThat(alice.toString()).doesNotContain("secret");
    }

    @Test
    void allUsersAreReturnedIfNoneIsNamed() {
        assertThat(credentials().results()).extracting(DescribeUserScramCredentialsResult::user)
                .containsExactly("alice", "bob");
    }

    @Test
    void unknownAndDuplicateUsersGetErrors() {
        DescribeUserScramCredentialsResponseData response = credentials("bob", "eve", "alice", "alice");
        assertThat(response.results()).extracting(DescribeUserScramCredentialsResult::user)
                .containsExactly("bob", "eve", "alice");
        assertThat(response.results()).extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.RESOURCE_NOT_FOUND, Errors.DUPLICATE_RESOURCE);
    }
}
