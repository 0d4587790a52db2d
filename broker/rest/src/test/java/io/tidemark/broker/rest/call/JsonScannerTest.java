package io.tidemark.broker.rest.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class JsonScannerTest {
    private static final ObjectMapper STRICT = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String SAMPLE = "{\"a\":[-0.5e+3,10,true,false,null,{},[]],\"\\u00e4\\n\":\"ä\\\\\"} ";
    private static final String ALPHABET = "{}[]\",:\\/ \t\n\0-+.019eEuafGntäx";

    @Test
    void itAcceptsExactlyWhatAnotherParserAccepts() {
        Seeds.forEach(20_000, seed -> {
            SeededRandomness random = new SeededRandomness(seed);
            StringBuilder text = new StringBuilder(SAMPLE);
            for (int edits = random.nextInt(3); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                int from = random.nextInt(ALPHABET.length());
                text.replace(at, at + random.nextInt(3), ALPHABET.substring(from, from + random.nextInt(2)));
            }
            String cut = random.oneIn(5) ? text.substring(0, random.nextInt(text.length())) : text.toString();

            assertThat(JsonBody.isValue(Utils.utf8(cut))).as(cut).isEqualTo(isJson(cut));
        });
    }

    private static boolean isJson(String text) {
        try {
            return !STRICT.readTree(text).isMissingNode();
        } catch (JsonProcessingException _) {
            return false;
        }
    }
}
