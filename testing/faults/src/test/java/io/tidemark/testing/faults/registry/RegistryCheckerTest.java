package io.tidemark.testing.faults.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.registry.RegistryOperation.Entry;
import io.tidemark.testing.faults.registry.RegistryOperation.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RegistryCheckerTest {
    private static final Entry FIRST = new Entry("s", 1, 1, "A");

    private final List<RegistryOperation> history = new ArrayList<>();

    private void then(Kind kind, Entry entry, int status) {
        history.add(new RegistryOperation(kind, 1, entry, status, 10L * history.size(),
                10L * history.size() + 5));
    }

    private void assertFinds(String start) {
        assertThat(RegistryChecker.check(history)).singleElement().asString().startsWith(start);
    }

    @BeforeEach
    void register() {
        then(Kind.REGISTER, FIRST, 200);
    }

    @Test
    void anIdIsNotGivenToAnotherSchemaEvenAfterItsDeletion() {
        then(Kind.HARD_DELETE, FIRST, 200);
        then(Kind.REGISTER, new Entry("t", 1, 1, "B"), 200);
        assertFinds("a schema id was seen for two schemas");
    }

    @Test
    void aReadMustReturnTheRegisteredSchema() {
        then(Kind.READ_ID, new Entry("s", 1, 1, "B"), 200);
        assertFinds("a schema id was seen for two schemas");
    }

    @Test
    void aVersionHasOneId() {
        then(Kind.READ_VERSION, new Entry("s", 1, 2, "B"), 200);
        assertFinds("a version was seen with two schema ids");
    }

    @Test
    void aSoftDeletionHidesTheVersionButNotTheId() {
        then(Kind.SOFT_DELETE, FIRST, 200);
        then(Kind.READ_VERSION, FIRST, 404);
        then(Kind.READ_ID, FIRST, 404);
        assertFinds("an acknowledged schema id was not found");
    }

    @Test
    void neitherARefusedNorALaterDeletionExplainsALostVersion() {
        then(Kind.SOFT_DELETE, FIRST, 404);
        then(Kind.READ_VERSION, FIRST, 404);
        then(Kind.SOFT_DELETE, FIRST, 200);
        assertFinds("an acknowledged version was not found");
    }

    @Test
    void aValidRegistrationIsNotRefused() {
        then(Kind.REGISTER, new Entry("s", 0, 0, "B"), 409);
        assertFinds("the registry refused a valid request");
    }

    @Test
    void unknownOutcomesAndConcurrentReadsProveNothing() {
        history.add(new RegistryOperation(Kind.READ_ID, 2, FIRST, 404, 3, 8));
        then(Kind.REGISTER, new Entry("s", 0, 0, "B"), 500);
        then(Kind.REGISTER, new Entry("s", 0, 0, "C"), RegistryOperation.NO_RESPONSE);
        then(Kind.READ_ID, FIRST, 503);
        then(Kind.HARD_DELETE, FIRST, 500);
        then(Kind.READ_ID, FIRST, 200);
        then(Kind.READ_ID, FIRST, 404);
        assertThat(RegistryChecker.check(history)).isEmpty();
    }
}
