package io.tidemark.common.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.common.port.Clock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KnownAddressesTest {
    private static final InetAddress FIRST = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("192.0.2.2");

    private long nowMs;
    private @Nullable InetAddress answer = FIRST;
    private final EmbeddedChannel timers = new EmbeddedChannel();
    private final KnownAddresses addresses = new KnownAddresses(new Clock() {
        @Override
        public long wallMs() {
            return nowMs;
        }

        @Override
        public long monotonicNanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMs);
        }
    }, _ -> answer);

    @Test
    void aNewAddressIsUsedAtOnce() {
        assertThat(resolve("a")).isEqualTo(FIRST);
        answer = SECOND;
        assertThat(resolve("a")).isEqualTo(SECOND);
    }

    @Test
    void theLastAddressServesForALimitedTimeAfterTheFirstFailure() {
        resolve("a");
        nowMs += 2 * KnownAddresses.MAX_FAILING_MS;
        answer = null;
        assertThat(resolve("a")).isEqualTo(FIRST);
        assertThat(resolve("b")).isNull();
        nowMs += KnownAddresses.MAX_FAILING_MS - 1;
        assertThat(resolve("a")).isEqualTo(FIRST);
        nowMs++;
        assertThat(resolve("a")).isNull();
    }

    @Test
    void aSlowLookupServesTheNextCaller() {
        resolve("a");
        answer = SECOND;
        List<Runnable> slow = new ArrayList<>();
        assertThat(resolve("a", slow::add)).isEqualTo(FIRST);
        slow.getFirst().run();
        assertThat(resolve("a", slow::add)).isEqualTo(SECOND);
    }

    @Test
    void aFullPoolStopsOnlyUnknownNames() {
        Executor full = _ -> {
            throw new RejectedExecutionException("full");
        };
        resolve("a");
        assertThat(resolve("a", full)).isEqualTo(FIRST);
        assertThatThrownBy(() -> resolve("b", full)).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void theNumberOfNamesIsBounded() {
        List<String> names = IntStream.rangeClosed(0, KnownAddresses.MAX_NAMES).mapToObj(i -> "n" + i)
                .toList();
        names.forEach(this::resolve);
        answer = null;
        assertThat(names).filteredOn(each -> resolve(each) == null).hasSize(1);
    }

    private @Nullable InetAddress resolve(String host) {
        return resolve(host, Runnable::run);
    }

    private @Nullable InetAddress resolve(String host, Executor lookups) {
        CompletableFuture<InetSocketAddress> result = addresses.resolve(host, 9092, lookups,
                timers.eventLoop());
        timers.advanceTimeBy(KnownAddresses.LOOKUP_WAIT_MS, TimeUnit.MILLISECONDS);
        timers.runPendingTasks();
        assertThat(result).isDone();
        return result.join().getAddress();
    }
}
