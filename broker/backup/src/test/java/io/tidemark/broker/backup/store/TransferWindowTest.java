package io.tidemark.broker.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransferWindowTest {
    @ParameterizedTest
    @CsvSource({"30, 3", "101, 0", "0, " + (TransferWindow.MAX_TRANSFERS - 1)})
    void resultsComeInOrderAndFewAreOutstanding(int bytes, int outstanding) throws IOException {
        TransferWindow window = new TransferWindow(Runnable::run, 100);
        List<Integer> finished = new ArrayList<>();
        for (int each : IntStream.range(0, 50).toArray())
            window.add(bytes, () -> each, finished::add);

        assertThat(finished).hasSize(50 - outstanding);
        window.drain();
        assertThat(finished).hasSize(50).isSorted();
    }
}
