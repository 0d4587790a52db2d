package io.tidemark.broker.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.request.FollowerView;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class BackpressureServiceTest {
    private static final long END = 10_000;

    private static FollowerView member(int id, long lagRecords, long behindMs) {
        return new FollowerView(id, 0, END - lagRecords, behindMs, 0, true);
    }

    private static OptionalInt slow(FollowerView... followers) {
        return BackpressureService.slowFollower(List.of(followers), END);
    }

    @Test
    void aFollowerFarBehindTheOthersIsSlow() {
        assertThat(slow(member(2, 100, 20), member(3, 5_000, 900))).hasValue(3);
        assertThat(slow(member(2, 5_000, 900), member(3, 0, 800))).hasValue(2);
    }

    @Test
    void similarFollowersAreNotSlow() {
        assertThat(slow(member(2, 4_000, 700), member(3, 5_000, 900))).isEmpty();
        assertThat(slow(member(2, 0, 0), member(3, 5_000, 40))).isEmpty();
        assertThat(slow(member(2, 0, 3_000), member(3, 0, 3_000))).isEmpty();
    }

    @Test
    void theFollowerThatCatchesUpIsTheOneThatFetches() {
        assertThat(BackpressureService.catchingUpFollower(List.of(member(2, 0, 0),
                new FollowerView(3, 0, 0, 60_000, 60_000, false),
                new FollowerView(4, 0, 0, 60_000, 100, false)))).hasValue(4);
    }

    @Test
    void onlyAMemberThatLacksOldRecordsIsFarBehind() {
        long ms = FollowerView.FAR_BEHIND_MS;
        assertThat(member(2, 1, ms).isFarBehind(END)).isTrue();
        assertThat(List.of(member(2, 1, ms - 1), member(3, 0, ms), new FollowerView(4, 0, 0, ms, 0, false)))
                .noneMatch(each -> each.isFarBehind(END));
    }

    @Test
    void onlyMembersOfTheIsrAreCompared() {
        assertThat(slow(member(2, 500, 900), new FollowerView(3, 0, 0, 60_000, 0, false))).isEmpty();
    }
}
