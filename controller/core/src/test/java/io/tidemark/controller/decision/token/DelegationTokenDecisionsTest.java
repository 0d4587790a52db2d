package io.tidemark.controller.decision.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.sim.LevelCost;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData.CreatableRenewers;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class DelegationTokenDecisionsTest {
    private static final long NOW_MS = 1_000;
    private static final String ALICE = "User:alice";
    private static final String BOB = "User:bob";
    private static final String[] SECRET = {"delegation.token.secret.key=s3cret",
        "delegation.token.max.lifetime.ms=10000", "delegation.token.expiry.time.ms=2000"};
    private static final ClusterImage LEVEL_2 = ClusterImage.EMPTY
            .replay(Events.featureLevel("metadata.version", 2));

    @Test
    void aTokenHasTheHmacOfItsIdAndExpiresBeforeTheEndOfItsLife() throws Exception {
        ControllerResult<CreateDelegationTokenResponseData> created = create(LEVEL_2, ALICE, 5_000);
        CreateDelegationTokenResponseData response = created.response();
        assertThat(error(response.errorCode())).isEqualTo(Errors.NONE);
        Mac mac = Mac.getInstance("HmacSHA512");
        mac.init(new SecretKeySpec("s3cret".getBytes(StandardCharsets.UTF_8), "HmacSHA512"));
        assertThat(response.hmac())
                .isEqualTo(mac.doFinal(response.tokenId().getBytes(StandardCharsets.UTF_8)));
        assertThat(response.expiryTimestampMs()).isEqualTo(NOW_MS + 2_000);
        assertThat(response.maxTimestampMs()).isEqualTo(NOW_MS + 5_000);
        assertThat(token(after(LEVEL_2, created), response.tokenId()).getOwner())
                .isEqualTo(ALICE);
        assertThat(created.records().toString()).doesNotContain("s3cret");
    }

    @Test
    void theOwnerAndTheRenewersRenewATokenForOneExpiryTimeAtMost() {
        ControllerResult<CreateDelegationTokenResponseData> created = create(LEVEL_2, ALICE, -1, "bob");
        ClusterImage image = after(LEVEL_2, created);
        byte[] hmac = created.response().hmac();
        assertThat(renew(image, "User:carol", hmac, 100)).isEqualTo(Errors.DELEGATION_TOKEN_OWNER_MISMATCH);
        assertThat(renew(image, BOB, new byte[3], 100)).isEqualTo(Errors.DELEGATION_TOKEN_NOT_FOUND);
        ControllerResult<?> renewed = new RenewDelegationToken().decide(image,
                new RenewDelegationTokenRequestData().setHmac(hmac).setRenewPeriodMs(Long.MAX_VALUE),
                context(BOB, SECRET));
        assertThat(token(after(image, renewed), created.response().tokenId()).getExpiresAtMs())
                .isEqualTo(NOW_MS + 2_000);
    }

    @Test
    void expiringATokenProlongsItNoMoreThanARenewal() {
        ControllerResult<CreateDelegationTokenResponseData> created = create(LEVEL_2, ALICE, -1);
        ExpireDelegationTokenRequestData request = new ExpireDelegationTokenRequestData()
                .setHmac(created.response().hmac()).setExpiryTimePeriodMs(Long.MAX_VALUE);
        assertThat(
                new ExpireDelegationToken().decide(after(LEVEL_2, created), request, context(ALICE, SECRET))
                        .response().expiryTimestampMs())
                .isEqualTo(NOW_MS + 2_000);
    }

    @Test
    void aTokenIsNotRenewedBeyondTheEndOfItsLife() {
        ControllerResult<CreateDelegationTokenResponseData> created = create(LEVEL_2, ALICE, 1_500);
        assertThat(new RenewDelegationToken().decide(after(LEVEL_2, created),
                new RenewDelegationTokenRequestData().setHmac(created.response().hmac()).setRenewPeriodMs(-1),
                context(ALICE, SECRET)).response().expiryTimestampMs()).isEqualTo(NOW_MS + 1_500);
    }

    @Test
    void anExpiredTokenIsNotRenewedButRemoved() {
        ControllerResult<CreateDelegationTokenResponseData> created = create(LEVEL_2, ALICE, -1);
        byte[] hmac = created.response().hmac();
        ControllerResult<?> shortened = new ExpireDelegationToken().decide(after(LEVEL_2, created),
                new ExpireDelegationTokenRequestData().setHmac(hmac).setExpiryTimePeriodMs(0),
                context(ALICE, SECRET));
        ClusterImage image = after(after(LEVEL_2, created), shortened);
        DecisionContext later = new DecisionContext(NOW_MS + 1, context(ALICE, SECRET).randomness(),
                context(ALICE, SECRET).config(), context(ALICE, SECRET).leaving(), StepSize.DEFAULT)
                .forPrincipal(ALICE);
        assertThat(error(new RenewDelegationToken().decide(image,
                new RenewDelegationTokenRequestData().setHmac(hmac).setRenewPeriodMs(100), later).response()
                .errorCode())).isEqualTo(Errors.DELEGATION_TOKEN_EXPIRED);
        ExpiredTokensSweep sweep = new ExpiredTokensSweep();
        List<MetadataRecord> removed = sweep.step(image, later);
        assertThat(sweep.isDone()).isTrue();
        assertThat(ClusterImages.replayed(image, removed).access().tokens()).isEmpty();
        assertThat(new ExpiredTokensSweep().step(after(LEVEL_2, created), later)).isEmpty();
    }

    @Test
    void aNegativePeriodRemovesTheTokenAtOnce() {
        ControllerResult<CreateDelegationTokenResponseData> created = create(LEVEL_2, ALICE, -1);
        ControllerResult<?> expired = new ExpireDelegationToken().decide(after(LEVEL_2, created),
                new ExpireDelegationTokenRequestData().setHmac(created.response().hmac())
                        .setExpiryTimePeriodMs(-1),
                context(ALICE, SECRET));
        assertThat(after(after(LEVEL_2, created), expired).access().tokens()).isEmpty();
    }

    @Test
    void thereAreNoTokensWithoutASecretOrBeforeLevel2() {
        CreateDelegationTokenRequestData request = new CreateDelegationTokenRequestData();
        assertThat(error(new CreateDelegationToken().decide(LEVEL_2, request, context(ALICE)).response()
                .errorCode())).isEqualTo(Errors.DELEGATION_TOKEN_AUTH_DISABLED);
        ClusterImage level1 = ClusterImage.EMPTY.replay(Events.featureLevel("metadata.version", 1));
        assertThat(error(create(level1, ALICE, -1).response().errorCode()))
                .isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void onlyUsersOwnAndRenewTokens() {
        CreateDelegationTokenRequestData request = new CreateDelegationTokenRequestData()
                .setOwnerPrincipalType("Group").setOwnerPrincipalName("admins");
        assertThat(error(new CreateDelegationToken().decide(LEVEL_2, request, context(ALICE, SECRET))
                .response().errorCode())).isEqualTo(Errors.INVALID_PRINCIPAL_TYPE);
        request.setOwnerPrincipalType("User").renewers()
                .add(new CreatableRenewers().setPrincipalType("Group").setPrincipalName("admins"));
        assertThat(error(new CreateDelegationToken().decide(LEVEL_2, request, context(ALICE, SECRET))
                .response().errorCode())).isEqualTo(Errors.INVALID_PRINCIPAL_TYPE);
    }

    private static ControllerResult<CreateDelegationTokenResponseData> create(ClusterImage image,
            String principal, long lifetimeMs, String... renewers) {
        CreateDelegationTokenRequestData request = new CreateDelegationTokenRequestData()
                .setMaxLifetimeMs(lifetimeMs);
        for (String each : renewers)
            request.renewers().add(new CreatableRenewers().setPrincipalType("User").setPrincipalName(each));
        return new CreateDelegationToken().decide(image, request, context(principal, SECRET));
    }

    private static Errors renew(ClusterImage image, String principal, byte[] hmac, long periodMs) {
        return error(new RenewDelegationToken().decide(image,
                new RenewDelegationTokenRequestData().setHmac(hmac).setRenewPeriodMs(periodMs),
                context(principal, SECRET)).response().errorCode());
    }

    private static DelegationTokenChanged token(ClusterImage image, String id) {
        return Objects.requireNonNull(image.access().tokens().get(id));
    }

    private static ClusterImage after(ClusterImage image, ControllerResult<?> result) {
        return ClusterImages.replayed(image, result.records());
    }

    private static DecisionContext context(String principal, String... lines) {
        return ClusterImages.context(lines).forPrincipal(principal);
    }

    private static Errors error(short code) {
        return Errors.forCode(code);
    }

    @LevelCost.Check
    void theCostOfCreatingAndFindingATokenStaysLevel() {
        DecisionContext context = context(ALICE, SECRET);
        AtomicReference<ClusterImage> image = new AtomicReference<>(LEVEL_2);
        LevelCost.require(CreateDelegationToken.MAX_TOKENS, i -> {
            var created = new CreateDelegationToken().decide(image.get(),
                    new CreateDelegationTokenRequestData(), context);
            if (!created.records().isEmpty())
                image.set(after(image.get(), created));
            assertThat(TokenRules.find(image.get(), created.response().hmac()) != null)
                    .isEqualTo(i < CreateDelegationToken.MAX_TOKENS);
        });
    }
}
