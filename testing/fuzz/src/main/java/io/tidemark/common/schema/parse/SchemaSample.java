package io.tidemark.common.schema.parse;

import static io.tidemark.common.schema.SchemaType.AVRO;
import static io.tidemark.common.schema.SchemaType.JSON;
import static io.tidemark.common.schema.SchemaType.PROTOBUF;

import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import java.util.LinkedHashMap;
import java.util.List;

/** A small schema, and one of its values as JSON. Together the samples use most of each language. */
record SchemaSample(SchemaType type, String text, String value) {
    static final List<SchemaSample> ALL = List.of(
            new SchemaSample(AVRO,
                    """
                            {"type":"record","name":"a.R","aliases":["Q"],"fields":[{"name":"n","type":["null","R"],"default":null},
                            {"name":"e","type":{"type":"enum","name":"E","symbols":["A","B"],"default":"A"}}]}""",
                    """
                            {"n":{"e":"A"},"e":"B"}"""),
            new SchemaSample(AVRO,
                    """
                            {"type":"map","values":{"type":"array","items":["null","boolean","int","long","float","double",
                            "string","bytes",{"type":"fixed","name":"F","size":2}]}}""",
                    """
                            {"a":[null,true,1,5000000000,1.5,"b"]}"""),
            new SchemaSample(AVRO, """
                    {"type":"bytes","logicalType":"decimal","precision":9,"scale":2}""", "12.50"),
            logical("int", "date", "\"2026-01-31\""),
            logical("int", "time-millis", "\"12:00:01.5\""),
            logical("long", "timestamp-micros", "\"2026-01-31T12:00:00Z\""),
            logical("long", "local-timestamp-nanos", "\"2026-01-31T12:00:00\""),
            new SchemaSample(AVRO, """
                    {"type":"fixed","name":"U","size":16,"logicalType":"uuid"}""",
                    "\"00000000-0000-0000-0000-000000000001\""),
            new SchemaSample(PROTOBUF,
                    """
                            syntax = "proto3"; package a.b;
                            message M { optional M m = 1; repeated sint64 r = 2; map<string, E> e = 3; reserved 8 to 9, "x";
                            oneof o { bytes b = 4; double d = 5 [json_name = "D"]; } enum E { A = 0; B = -1; } }""",
                    """
                            {"m":{"D":1.5},"r":[-1,2],"e":{"k":"B"},"b":"/w=="}"""),
            new SchemaSample(PROTOBUF,
                    """
                            option java_package = "a";
                            message M { required string s = 1 [default = "\\x41\\n"]; optional float f = 2 [default = -inf];
                            repeated fixed32 p = 3 [packed = true]; extensions 10 to max; }
                            extend M { optional bool x = 10; } service S { rpc Get (stream M) returns (.M); }""",
                    """
                            {"s":"a","f":1,"p":[1]}"""),
            new SchemaSample(PROTOBUF, """
                    syntax = "proto3"; package google.protobuf; import "google/protobuf/any.proto";
                    import "google/protobuf/struct.proto"; import public "google/protobuf/timestamp.proto";
                    message M { Any a = 1; Value v = 2; Timestamp t = 3; uint64 u = 4; }""",
                    """
                            {"a":{"@type":"x/google.protobuf.M","u":1},"v":{"k":[null,1]},"t":"2026-01-31T12:00:00Z"}"""),
            new SchemaSample(PROTOBUF,
                    """
                            import "google/protobuf/descriptor.proto"; message M { repeated int32 i = 1; optional M m = 2;
                            option (o) = { i: [1, 0x2] m: { i: 3 } }; }
                            extend google.protobuf.MessageOptions { optional M o = 5000; }""",
                    "{}"),
            new SchemaSample(JSON,
                    """
                            {"type":"object","properties":{"a":{"$ref":"#/definitions/d"},"n":{"$ref":"#"}},"required":["a"],
                            "patternProperties":{"^x+$":true},"additionalProperties":false,"dependencies":{"n":["a"]},
                            "definitions":{"d":{"enum":[1,"b",null]}}}""",
                    """
                            {"a":1,"n":{"a":"b"},"x":[]}"""),
            new SchemaSample(JSON,
                    """
                            {"$schema":"https://json-schema.org/draft/2020-12/schema","$id":"urn:a","uniqueItems":true,"maxItems":9,
                            "prefixItems":[{"$anchor":"p","const":1}],"contains":{"$ref":"#p"},"unevaluatedItems":{"minLength":1}}""",
                    "[1,\"a\"]"),
            new SchemaSample(JSON, """
                    {"oneOf":[{"type":"number","minimum":1,"exclusiveMaximum":1e3,"multipleOf":0.5},
                    {"type":["string","null"],"pattern":"(?=a)[a-c]{2}"}],"not":{"const":2},
                    "if":{"type":"integer"},"then":{"allOf":[{"anyOf":[{}]}]}}""", "1.5e1"));

    private static SchemaSample logical(String type, String logicalType, String value) {
        return new SchemaSample(AVRO, "{\"type\":\"%s\",\"logicalType\":\"%s\"}".formatted(type, logicalType),
                value);
    }

    ParsedSchema parse() {
        return SchemaParser.parse(new SchemaSource(type, text, new LinkedHashMap<>()));
    }
}
