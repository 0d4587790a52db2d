package io.tidemark.common.schema.avro;

import static io.tidemark.common.schema.parse.SchemaLiterals.avro;
import static io.tidemark.common.schema.parse.SchemaLiterals.quoted;
import static io.tidemark.common.schema.parse.SchemaLiterals.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.schema.DecimalForm;
import io.tidemark.common.schema.InvalidPayloadException;
import io.tidemark.common.schema.ParsedSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroPayloadTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'long' | feffffffffffffffff01 | 9223372036854775807
            'int' | ffffffff0f | -2147483648
            'float' | cdcccc3d | 0.1
            'float' | 0000c07f | 'NaN'
            'double' | 0000000000000080 | -0.0
            'bytes' | 41ff | 'Aÿ'
            {'type':'string','java-class':'no.such.Type'} | 04c3a9 | 'é'
            {'type':'int','logicalType':'date'} | 01 | '1969-12-31'
            {'type':'int','logicalType':'time-millis'} | 02 | '00:00:00.001'
            {'type':'int','logicalType':'time-millis'} | 01 | -1
            {'type':'long','logicalType':'timestamp-micros'} | 01 | '1969-12-31T23:59:59.999999Z'
            {'type':'long','logicalType':'timestamp-millis'} | feffffffffffffffff01 | '+292278994-08-17T07:12:55.807Z'
            {'type':'long','logicalType':'local-timestamp-nanos'} | 02 | '1970-01-01T00:00:00.000000001'
            {'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':4,'scale':2} | fff6 | '-0.10'
            ['null',{'type':'bytes','logicalType':'decimal','precision':2,'scale':2}] | 020200 | '0.00'
            ['null',{'type':'bytes','logicalType':'big-decimal'}] | 0206020f02 | '1.5'
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | 010000000200000003000000 | 'P1M2DT0.003S'
            {'type':'fixed','name':'F','size':16,'logicalType':'uuid'} | 000102030405060708090a0b0c0d0e0f \
                | '00010203-0405-0607-0809-0a0b0c0d0e0f'
            {'type':'array','items':['null','boolean']} | 0400020100 | [null,true]
            ['int','long'] | 0202 | {'long':1}
            ['string',{'type':'enum','name':'n.E','symbols':['A']}] | 0200 | {'n.E':'A'}
            ['int',{'type':'map','values':'int'}] | 020206696e740200 | {'map':{'int':1}}
            """)
    void payloadsAndJsonConvertBothWays(String type, String hex, String value) {
        ByteBuffer payload = ByteBuffer.wrap(HexFormat.of().parseHex("77" + hex)).position(1);

        assertThat(avro(type).toJson(payload, Integer.MAX_VALUE)).isEqualTo(quoted(value));
        assertThat(payload.position()).isEqualTo(1);
        assertThat(HexFormat.of().formatHex(avro(type).fromJson(quoted(value), null, Integer.MAX_VALUE)))
                .isEqualTo(hex);
        try {
            assertThat(avro(type).fromStandardJson(quoted(value), Integer.MAX_VALUE)).asHexString()
                    .isEqualToIgnoringCase(hex);
        } catch (InvalidPayloadException e) {
            assertThat(type).containsAnyOf("decimal", "duration");
            assertThat(e).hasMessageContaining("could be");
        }
    }

    /** Confluent's proxy gives its JSON to Avro's decoder, without conversions of logical types. */
    private static byte[] byAvrosDecoder(String type, String json) throws IOException {
        Schema schema = new Schema.Parser().parse(quoted(type));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new GenericDatumWriter<>(schema).write(
                new GenericDatumReader<>(schema).read(null, DecoderFactory.get().jsonDecoder(schema, json)),
                EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'fixed','name':'F','size':16,'logicalType':'uuid'} | '0123456789abcdef'
            {'type':'string','logicalType':'uuid'} | '00010203-0405-0607-0809-0A0B0C0D0E0F'
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | '0123456789a\\u0000'
            {'type':'bytes','logicalType':'unknown'} | '12.50'
            {'type':'int','logicalType':'date'} | 20240229
            {'type':'int','logicalType':'time-millis'} | 1305
            {'type':'long','logicalType':'time-micros'} | -1
            {'type':'long','logicalType':'timestamp-millis'} | 1800000000
            {'type':'long','logicalType':'timestamp-micros'} | 1800000000
            {'type':'long','logicalType':'timestamp-nanos'} | 9223372036854775807
            {'type':'long','logicalType':'local-timestamp-millis'} | 1800000000
            {'type':'long','logicalType':'local-timestamp-micros'} | 1800000000
            ['null',{'type':'long','logicalType':'local-timestamp-nanos'}] | {'long':1}
            """)
    void standardJsonMeansWhatItMeansToAvro(String type, String value) throws IOException {
        String json = quoted("{'a':" + value + "}");

        assertThat(avro(record("R", type)).fromStandardJson(json, Integer.MAX_VALUE))
                .isEqualTo(byAvrosDecoder(record("R", type), json));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'bytes','logicalType':'decimal','precision':20,'scale':2} | '12.50' | as a JSON number
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':2} | '12,50' | as a JSON number
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':2} | '' | as a JSON number
            [{'type':'bytes','logicalType':'decimal','precision':9},'string'] | '12' | 'a': "12" could be
            {'type':'bytes','logicalType':'decimal','precision':18,'scale':2} | '12.50 ' | as a JSON number
            {'type':'bytes','logicalType':'decimal','precision':18,'scale':2} | 'NaN' | as a JSON number
            {'type':'bytes','logicalType':'decimal','precision':9,'scale':2} | '\\u0007Ï' | as a JSON number
            ['string',{'type':'bytes','logicalType':'decimal','precision':9}] | {'bytes':'ab'} | as a JSON number
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | 'P1DT12H30M5S' | could be a duration
            {'type':'bytes','logicalType':'big-decimal'} | '1E+3' | as a JSON number
            {'type':'bytes','logicalType':'big-decimal'} | 'twelve' | as a JSON number
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | 'P1M2DT3.500S' | could be a duration
            {'type':'fixed','name':'F','size':16,'logicalType':'uuid'} | '0001' | 16 bytes
            """)
    void standardJsonWithTwoMeaningsOrNoneIsRefused(String type, String value, String message) {
        assertThatThrownBy(
                () -> avro(record("R", type)).fromStandardJson(quoted("{'a':" + value + "}"), 1_000))
                .isInstanceOf(InvalidPayloadException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [{'type':'bytes','logicalType':'decimal','precision':9},'string'] | 'n/a'
            ['null',{'type':'bytes','logicalType':'decimal','precision':30,'scale':2}] | 12345678901234567890.12
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | 'P01M2DT3.500S'
            """)
    void readableJsonWithoutAStandardMeaningKeepsItsOwn(String type, String value) {
        ParsedSchema schema = avro(record("R", type));
        String json = quoted("{'a':" + value + "}");

        assertThat(schema.fromStandardJson(json, 1_000)).isEqualTo(schema.fromJson(json, null, 1_000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','string'] | {'a':{'string':'x'}} | 'x'
            ['null','long'] | {'a':9007199254740993.0} | 9007199254740993
            'int' | {'a':1e3} | 1000
            ['long','double'] | {'a':3.0} | 3.0
            ['null','double'] | {'a':NaN} | 'NaN'
            'float' | {'a':-Infinity} | '-Infinity'
            ['int','long'] | {'a':5000000000} | {'long':5000000000}
            ['float','double'] | {'a':0.123456789012} | 0.123456789012
            ['null','int'],'default':null | {} | null
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':1},'default':'1' | {} | '4.9'
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | {'a':1.5} | '1.50'
            {'type':'long','logicalType':'timestamp-millis'} | {'a':'2020-01-01T01:00+01:00'} | '2020-01-01T00:00:00Z'
            """)
    void otherSpellingsAndDefaultsAreAccepted(String type, String typed, String shown) {
        ParsedSchema schema = avro(record("R", type));

        assertThat(schema.toJson(ByteBuffer.wrap(schema.fromJson(quoted(typed), null, Integer.MAX_VALUE)),
                Integer.MAX_VALUE))
                .isEqualTo(quoted("{'a':" + shown + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','R'] | {'a':{'a':null,'typo':1}} | 'a.typo'
            'int' | {} | 'a': it is missing
            'long' | {'a':3.5} | found 3.5
            'long' | {'a':1e19} | range of long
            ['null','long','string'] | {'a':NaN} | found NaN
            {'type':'array','items':'int'} | {'a':[1,5000000000]} | 'a[1]'
            'float' | {'a':1e99} | range of float
            'R','default':{} | {} | nested deeper
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':1} | {'a':1.25} | scale 1
            {'type':'int','logicalType':'time-millis'} | {'a':'00:00:00.0001'} | precision
            {'type':'fixed','name':'F','size':200000000,'logicalType':'decimal','precision':4} | {'a':1} | too large
            """)
    void jsonThatDoesNotFitIsRefused(String type, String typed, String message) {
        assertThatThrownBy(() -> avro(record("R", type)).fromJson(quoted(typed), null, Integer.MAX_VALUE))
                .isInstanceOf(InvalidPayloadException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'bytes' | feffffff0f | 'a': the value needs 2147483647 bytes
            'string' | 01 | needs -1 bytes
            'string' | 02c3 | UTF-8
            'int' | ffffffff1f | 32 bits
            'int' | 0000 | after its value
            'boolean' | 02 | neither 0 nor 1
            ['null','int'] | 04 | index 2
            {'type':'array','items':'null'} | feffffff0f00 | limit for its size
            {'type':'array','items':'int'} | 01040000 | stated size
            'R' | 00 | nested deeper
            """)
    void malformedPayloadsAreRefused(String type, String hex, String message) {
        assertThatThrownBy(
                () -> avro(record("R", type)).validate(ByteBuffer.wrap(HexFormat.of().parseHex(hex))))
                .isInstanceOf(InvalidPayloadException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | 12.5 | 12.50
            ['null',{'type':'bytes','logicalType':'big-decimal'}] | 1.50 | 1.50
            {'type':'array','items':{'type':'bytes','logicalType':'decimal','precision':4}} | [7] | [7]
            'string' | '1.10' | '1.10'
            """)
    void aSearchGetsDecimalsButNoStringsAsNumbers(String type, String typed, String shown) {
        ParsedSchema schema = avro(record("R", type));
        byte[] payload = schema.fromJson(quoted("{'a':" + typed + "}"), null, Integer.MAX_VALUE);

        assertThat(schema.show(ByteBuffer.wrap(payload), Integer.MAX_VALUE, DecimalForm.NUMBER))
                .isEqualTo(quoted("{'a':" + shown + "}"));
    }
}
