package io.tidemark.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewGroupNameTest {
    private static final List<String> EXISTING = List.of("billing", "worker-1");

    @ParameterizedTest
    @ValueSource(strings = {"biling", "billnig", "BILLING", "billing ", "billing\r", "billings"})
    void aTypoResemblesTheGroup(String name) {
        assertThat(ResetGroupCommand.resembles(name, EXISTING)).contains("billing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shipping", "billing2", "billing-v2", "billing-redrive", "worker-2"})
    void anotherNameOrTheNextOfASeriesIsNew(String name) {
        assertThat(ResetGroupCommand.resembles(name, EXISTING)).isEmpty();
    }
}
