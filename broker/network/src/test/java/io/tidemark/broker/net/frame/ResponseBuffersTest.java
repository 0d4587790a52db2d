package io.tidemark.broker.net.frame;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.system.DirectMemory;
import org.junit.jupiter.api.Test;

class ResponseBuffersTest {
    @Test
    void aResponseThatDoesNotFitIsRefusedBeforeItIsAllocated() {
        assertThatThrownBy(() -> ResponseBuffers.allocate(Math.toIntExact(DirectMemory.maxBytes() / 2)))
                .isInstanceOf(NoMemoryForFrame.class).hasMessageContaining("no room for a frame");
    }
}
