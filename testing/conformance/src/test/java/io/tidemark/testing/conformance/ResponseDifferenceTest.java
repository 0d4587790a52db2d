package io.tidemark.testing.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseDifferenceTest {
    private static List<ResponseDifference> differences(String kafka, String tidemark) {
        return ResponseDifference.between(transcript(kafka), transcript(tidemark));
    }

    private static Transcript transcript(String text) {
        return Transcript.parse(text.replace('\'', '"').lines().toList());
    }

    @Test
    void aDifferenceNamesItsStepFieldsAndElements() {
        assertThat(differences("s => {'topics':[{'name':'a','n':1},{'name':'b','n':2}]}",
                "s => {'topics':[{'name':'b','n':3},{'name':'a','n':1}]}")).singleElement()
                .hasToString("s/topics[name=b]/n: Kafka 2, Tidemark 3");
    }

    @Test
    void elementsWithTheSameKeyAreComparedByPosition() {
        assertThat(differences("s => [{'name':'a','n':1},{'name':'a','n':2}]",
                "s => [{'name':'a','n':9},{'name':'a','n':2}]")).extracting(ResponseDifference::path)
                .containsExactly("s[0]/n");
    }

    @Test
    void aStepOrFieldOnOnlyOneSideDiffers() {
        assertThat(differences("s => {'a':1}\nt => {}", "s => {'b':1}\nu => {}"))
                .extracting(ResponseDifference::path).containsExactly("s/a", "s/b", "t", "u");
    }

    @Test
    void onlyThePresenceOfAnErrorMessageIsCompared() {
        assertThat(differences("s => {'errorMessage':'a'}", "s => {'errorMessage':'b'}")).isEmpty();
        assertThat(differences("s => {'errorMessage':'a'}", "s => {'errorMessage':null}")).hasSize(1);
    }

    @Test
    void anyErrorButNoSuccessMatchesAnUnknownServerError() {
        String kafka = "s => {'errorCode':'UNKNOWN_SERVER_ERROR(-1)'}";
        assertThat(differences(kafka, "s => {'errorCode':'INVALID_REQUEST(42)'}")).isEmpty();
        assertThat(differences(kafka, "s => {'errorCode':'NONE(0)'}")).hasSize(1);
    }

    @Test
    void aListedDifferenceCoversOnlyItsScenariosAndPaths() {
        ListedDifference listed = ListedDifference.parse(List.of("# comment", "", "Fetch.* | s[0]/* | why"))
                .getFirst();
        ResponseDifference first = differences("s => [{'n':1}]", "s => [{'n':2}]").getFirst();
        assertThat(listed.covers("Fetch.offsets", first)).isTrue();
        assertThat(listed.covers("Fetcher.offsets", first)).isFalse();
        assertThat(listed.covers("Fetch.offsets", differences("s => 1", "s => 2").getFirst())).isFalse();
    }

    @Test
    void aListedDifferenceNeedsAReason() {
        assertThatThrownBy(() -> ListedDifference.parse(List.of("Fetch.* | * | ")))
                .hasMessageContaining("reason");
    }
}
