package io.tidemark.common.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoginThreadsTest {
    private final LoginThreads threads = new LoginThreads("test");

    @Test
    void stepsBeyondTheBoundsFailAtOnce() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        List<CompletableFuture<String>> hanging = Stream.generate(() -> threads.submit(answer::join))
                .limit(LoginThreads.THREADS + LoginThreads.MAX_WAITING).toList();

        assertThat(LoginThreads.objection(threads.submit(answer::join).exceptionNow()).kind())
                .isEqualTo("overload");
        answer.complete("late");
        assertThat(hanging).extracting(CompletableFuture::join).containsOnly("late");
    }
}
